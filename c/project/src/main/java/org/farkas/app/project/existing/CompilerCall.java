package org.farkas.app.project.existing;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.ResponseFiles;
import org.farkas.source.language.FileKind;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * One call of the compiler by the project's build.
 *
 * @param arguments with response files expanded; an option and its value are one element
 */
@NullMarked
record CompilerCall(Path compiler, Path directory, List<List<String>> arguments) {
  private static final Pattern OUTPUT = Pattern.compile("-o|-M[FTQJ]");
  private static final Pattern NO_OBJECT = Pattern.compile("-[ESM]|-MM|-fsyntax-only|-###");

  /** These have been applied to the instrumented text, or would object to its extensions. */
  private static final Pattern ONLY_FOR_ORIGINAL =
      Pattern.compile(
          "(?s)-include.*|-imacros.*|-Xclang -include.*|-W(?![alp],|no-).*|-w|-?-pedantic.*");

  static CompilerCall of(Path compiler, Path directory, List<String> words) {
    List<List<String>> arguments = new ArrayList<>();
    for (Iterator<String> all = ResponseFiles.expand(words, directory).iterator();
        all.hasNext(); ) {
      String word = all.next();
      boolean pair = ClangFlags.takesValue(word) || OUTPUT.matcher(word).matches();
      arguments.add(pair && all.hasNext() ? List.of(word, all.next()) : List.of(word));
    }
    return new CompilerCall(compiler, directory, arguments);
  }

  private static String text(List<String> argument) {
    return String.join(" ", argument);
  }

  /** Whether an argument, with its value after a blank, matches. */
  boolean has(String regex) {
    return arguments.stream().anyMatch(each -> text(each).matches(regex));
  }

  /** The file that {@code -o} names. */
  Optional<String> output() {
    return arguments.reversed().stream()
        .filter(each -> each.getFirst().startsWith("-o"))
        .map(each -> String.join("", each).substring(2))
        .findFirst();
  }

  Stream<String> inputs() {
    return arguments.stream().map(List::getFirst).filter(each -> !each.startsWith("-"));
  }

  /** Whether it only preprocesses, checks, or stops at assembly. */
  boolean makesNoObject() {
    return has(NO_OBJECT.pattern());
  }

  private boolean makesCode() {
    return !makesNoObject()
        && !has("-x ?.*-header")
        && inputs().anyMatch(each -> !FileKind.HEADER.has(Path.of(each)));
  }

  boolean links() {
    return makesCode() && !has("-c|-r|-Wl,-r");
  }

  /** The C and C++ files that it compiles, as it names them. */
  List<String> sources() {
    return makesCode()
        ? inputs().filter(each -> FileKind.SOURCE.has(Path.of(each))).toList()
        : List.of();
  }

  Language language(String source) {
    if (has("-x ?c")) {
      return Language.C;
    }
    boolean cpp = has("-x ?c\\+\\+") || String.valueOf(compiler.getFileName()).contains("++");
    return cpp ? Language.CPP : Language.of(Path.of(source));
  }

  List<String> words() {
    return Stream.concat(Stream.of(compiler.toString()), arguments.stream().flatMap(List::stream))
        .toList();
  }

  /**
   * The command that compiles an instrumented text in place of a source.
   *
   * @param object where the code goes if this call also links
   */
  List<String> compiling(Path instrumented, Path object) {
    List<String> command = new ArrayList<>(List.of(compiler.toString()));
    arguments.stream()
        .filter(each -> each.getFirst().startsWith("-"))
        .filter(each -> !ONLY_FOR_ORIGINAL.matcher(text(each)).matches())
        .filter(each -> has("-c") || !each.getFirst().startsWith("-o"))
        .forEach(command::addAll);
    // Otherwise gcc would take a built-in of clang for a function, and fail only when it links.
    command.add("-Werror=implicit-function-declaration");
    return completed(command, instrumented, object);
  }

  /** The same with another compiler and its flags; only the outputs are those of this call. */
  List<String> compiling(Path instrumented, Path object, Path other, List<String> flags) {
    List<String> command = new ArrayList<>(List.of(other.toString(), "-fPIC", "-w"));
    command.addAll(flags);
    arguments.stream()
        .filter(each -> text(each).matches(has("-c") ? "(?s)-[oM].*" : "(?s)-M.*"))
        .forEach(command::addAll);
    return completed(command, instrumented, object);
  }

  private List<String> completed(List<String> command, Path instrumented, Path object) {
    if (has("-fsanitize=.*thread.*")) {
      command.add("-DFARKAS_ATOMIC_HITS");
    }
    command.addAll(List.of("-c", instrumented.toString()));
    if (!has("-c")) {
      command.addAll(List.of("-o", object.toString()));
    }
    return command;
  }

  /**
   * What is left to do; empty if nothing is.
   *
   * @param compiled the objects of the sources that were compiled already
   * @param added further objects to link
   */
  List<String> rest(Map<String, Path> compiled, List<Path> added) {
    if (has("-c") && inputs().allMatch(compiled::containsKey)) {
      return List.of();
    }
    List<String> command = new ArrayList<>(List.of(compiler.toString()));
    List<String> language = List.of();
    for (List<String> each : arguments) {
      Path object = compiled.get(each.getFirst());
      language = each.getFirst().startsWith("-x") ? each : language;
      if (object == null) {
        command.addAll(each);
      } else if (!has("-c")) {
        command.addAll(asObject(object, language));
        command.addAll(language);
      }
    }
    for (Path each : added) {
      command.addAll(asObject(each, language));
    }
    return command;
  }

  /** Without need, {@code -x none} can keep g++ from linking the C++ library. */
  private static List<String> asObject(Path object, List<String> language) {
    return language.isEmpty()
        ? List.of(object.toString())
        : List.of("-x", "none", object.toString());
  }
}
