package org.farkas.frontend.clang.driver;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.source.language.DataModel;
import org.farkas.source.language.FloatMode;
import org.farkas.source.language.Language;

/**
 * The user's flags, freed of what names outputs or changes how code is generated rather than what
 * it means, so that a line copied from a build works.
 *
 * @param given as the build gives them to its compiler
 * @param original for the file as it is
 * @param preprocessed for its preprocessed text: without files that are included by flag, and
 *     without flags about warnings
 * @param inputCharset the value of {@code -finput-charset}, unless it is UTF-8; clang does not take
 *     that flag, so neither list has it
 * @param target what the user compiles for, if not this machine; the lists are for this machine
 * @param proofObstacle why proofs would not hold, if the build has an unknown compiler or flag
 * @param guessed whether the project has a build that has not confirmed the flags
 */
public record ClangFlags(
    List<String> given,
    List<String> original,
    List<String> preprocessed,
    Optional<String> inputCharset,
    Optional<CrossTarget> target,
    Optional<String> proofObstacle,
    boolean guessed,
    ReplacedFlags replaced,
    BuildToolchain toolchain) {
  private static final String INPUT_CHARSET = "-finput-charset=";

  private static final Set<String> INCLUDES = Set.of("-include", "-imacros", "-include-pch");

  private static final Set<String> WITH_VALUE =
      Set.of(
          "-I",
          "-D",
          "-U",
          "-isystem",
          "-iquote",
          "-idirafter",
          "-iprefix",
          "-iwithprefix",
          "-iwithprefixbefore",
          "-isysroot",
          "--sysroot",
          "-target",
          "--std",
          "-Xclang",
          "-Xpreprocessor",
          "-Xlinker",
          "-Xassembler",
          "-mllvm",
          "-L",
          "-l",
          "-F",
          "-T",
          "-u",
          "-z",
          "-resource-dir",
          "--param",
          "-framework",
          "-arch");

  private static final Set<String> DROPPED_WITH_VALUE = Set.of("-o", "-MF", "-MT", "-MQ", "-MJ");

  /** What only names outputs, adds code of its own, or asks for information. */
  private static final Pattern DROPPED =
      Pattern.compile(
          "-[cSEPC]|-CC|-o.+|-M[A-Z]*|-M[FTQ].+|-v|-###|-pg|-d[MDIU]|-dump.*|-print-.*|--print-.*"
              + "|--version|--help|-ccc-.*|-fsyntax-only|-emit-(llvm|ast)|--analyze|--coverage"
              + "|-f(no-)?(sanitize|profile|coverage|cs-profile|lto|modules|implicit-module).*"
              + "|-f(no-)?(instrument-function|patchable-function|xray-|stack-protector).*"
              + "|-ftest-coverage|-fcxx-modules|-flto.*|-?-save-temps.*|-W[la],.*|-Werror.*"
              + "|-Weverything|-?-pedantic-errors");

  /** Warnings about the user's text; the preprocessed one uses extensions. */
  private static final Pattern ABOUT_WARNINGS =
      Pattern.compile("-W(?!p,|no-).*|-?-pedantic.*|-Wno-pedantic");

  /** Without them, 32-bit x86 may keep intermediate results with more precision than their type. */
  private static final List<String> SSE_FLOATS = List.of("-msse2", "-mfpmath=sse");

  public ClangFlags {
    original = List.copyOf(original);
    preprocessed = List.copyOf(preprocessed);
  }

  /**
   * Sorts the flags.
   *
   * @throws DiagnosticException for another language, an argument that is no flag, a flag without
   *     its value, or one by which floats would not be exact
   */
  public static ClangFlags of(List<String> given) {
    List<String> flags = CrossFlags.forHost(given);
    ReplacedFlags replaced = ReplacedFlags.of(flags);
    List<String> original = new ArrayList<>();
    List<String> preprocessed = new ArrayList<>();
    Optional<String> charset = Optional.empty();
    for (int i = 0; i < flags.size(); i++) {
      String flag = flags.get(i);
      boolean include = INCLUDES.contains(flag);
      if (flag.startsWith("-x")) {
        requireC(flag.equals("-x") ? value(flags, i++) : flag.substring(2));
      } else if (flag.startsWith(INPUT_CHARSET)) {
        charset =
            Optional.of(flag.substring(INPUT_CHARSET.length()))
                .filter(name -> !name.matches("(?i)utf-?8"));
      } else if (DROPPED_WITH_VALUE.contains(flag)) {
        value(flags, i++);
      } else if (include || WITH_VALUE.contains(flag)) {
        String value = value(flags, i++);
        original.addAll(List.of(flag, value));
        if (!include) {
          preprocessed.addAll(List.of(flag, value));
        }
      } else if (!isDropped(flag)) {
        requireFlag(flag);
        original.addAll(replaced.inPlaceOf(flag));
        if (!ABOUT_WARNINGS.matcher(flag).matches()) {
          preprocessed.addAll(replaced.inPlaceOf(flag));
        }
      }
    }
    FlagMeanings.requireExactFloats(original);
    FlagMeanings.requireSignedBitFields(original);
    if (FlagMeanings.narrow(original)) {
      original.addAll(SSE_FLOATS);
      preprocessed.addAll(SSE_FLOATS);
    }
    return new ClangFlags(
        given,
        original,
        preprocessed,
        charset,
        CrossTarget.of(given),
        NotModelled.proofObstacle(given),
        given.contains(NotModelled.GUESSED),
        replaced,
        BuildToolchain.ofClang(Language.C, Path.of("clang")));
  }

  /** Sorts the flags of a file in either language. */
  public static ClangFlags of(Language language, List<String> given) {
    return switch (language) {
      case C -> of(given);
      case CPP -> ofCpp(given);
    };
  }

  /** The same for a file that is about to be read, with what its compiler says about itself. */
  public static ClangFlags withToolchain(Language language, List<String> given) {
    ClangFlags sorted = of(language, given);
    BuildToolchain toolchain = BuildToolchain.of(language, given);
    return sorted.with(toolchain.clangFlags()).with(toolchain, sorted.proofObstacle);
  }

  /** The same with another toolchain and obstacle. */
  public ClangFlags with(BuildToolchain other, Optional<String> obstacle) {
    return new ClangFlags(
        given, original, preprocessed, inputCharset, target, obstacle, guessed, replaced, other);
  }

  /** The same for a linked file, which may be in the other language. */
  public ClangFlags forLanguage(Language language) {
    return withLists(
        original.stream().filter(language::takesFlag).toList(),
        preprocessed.stream().filter(language::takesFlag).toList());
  }

  /** The same with other lists. */
  ClangFlags withLists(List<String> forOriginal, List<String> forPreprocessed) {
    return new ClangFlags(
        given,
        forOriginal,
        forPreprocessed,
        inputCharset,
        target,
        proofObstacle,
        guessed,
        replaced,
        toolchain);
  }

  /**
   * The model of a file as this machine compiles it.
   *
   * @param obstacle another reason why proofs would not hold
   */
  public DataModel dataModel(int pointerBytes, Optional<String> obstacle) {
    return DataModel.of(pointerBytes, original)
        .standingFor(
            target.map(CrossTarget::name).orElse(""), obstacle.or(() -> proofObstacle), guessed)
        .with(floats());
  }

  /** How the build may evaluate floating-point code. */
  public FloatMode floats() {
    return FloatModes.of(given, toolchain);
  }

  /** Whether clang never gets a flag. */
  static boolean isDropped(String flag) {
    return DROPPED.matcher(flag).matches()
        || flag.startsWith(TargetModel.FLAG)
        || NotModelled.isMark(flag);
  }

  /** The languages whose files can be read with some flags. {@code -x c++} rules out C. */
  public static List<Language> languagesFor(List<String> flags) {
    return flags.contains("-xc++") || Collections.indexOfSubList(flags, List.of("-x", "c++")) >= 0
        ? List.of(Language.CPP)
        : List.of(Language.values());
  }

  /** Sorts the flags of a C++ file. Compilers differ in their default standard, so one is named. */
  private static ClangFlags ofCpp(List<String> flags) {
    List<String> others = new ArrayList<>();

    for (int i = 0; i < flags.size(); i++) {
      String flag = flags.get(i);
      if (flag.equals("-x") && value(flags, i).equals("c++")) {
        i++;
      } else if (!flag.equals("-xc++") && !isStandard(flag)) {
        others.add(flag);
      }
    }
    ClangFlags sorted = of(others);
    ReplacedFlags replaced = sorted.replaced.forCpp(flags);
    return new ClangFlags(
            flags,
            sorted.original,
            sorted.preprocessed,
            sorted.inputCharset,
            sorted.target,
            sorted.proofObstacle,
            sorted.guessed,
            replaced,
            sorted.toolchain)
        .with(replaced.inPlaceOf(cppStandard(flags)));
  }

  static String cppStandard(List<String> flags) {
    return flags.reversed().stream()
        .filter(ClangFlags::isStandard)
        .findFirst()
        .orElse("-std=gnu++17");
  }

  private static boolean isStandard(String flag) {
    return flag.matches("-?-std=.*|-ansi");
  }

  /** Adds flags to both lists. */
  public ClangFlags with(List<String> more) {
    return withLists(
        Stream.concat(original.stream(), more.stream()).toList(),
        Stream.concat(preprocessed.stream(), more.stream()).toList());
  }

  /** Adds flags before the user's in both lists, and others after them for the original file. */
  public ClangFlags around(List<String> before, List<String> after) {
    return withLists(
        Stream.of(before, original, after).flatMap(List::stream).toList(),
        Stream.concat(before.stream(), preprocessed.stream()).toList());
  }

  /** The flags with which a suite includes the original file. */
  public List<String> forSuites() {
    return Stream.concat(original.stream(), inputCharset.map(INPUT_CHARSET::concat).stream())
        .filter(flag -> !toolchain.clangFlags().contains(flag))
        .toList();
  }

  /** Whether the next argument belongs to a flag. */
  public static boolean takesValue(String flag) {
    return INCLUDES.contains(flag) || WITH_VALUE.contains(flag) || flag.equals("-x");
  }

  /** Whether memory must be accessed through its own type, as C11 6.5p7 wants. */
  public boolean effectiveTypes() {
    return FlagMeanings.effectiveTypes(original);
  }

  private static String value(List<String> flags, int index) {
    if (index + 1 == flags.size()) {
      throw badFlag("the flag " + flags.get(index) + " has no value");
    }
    return flags.get(index + 1);
  }

  private static void requireFlag(String flag) {
    if (!flag.startsWith("-") && !flag.startsWith("@") || flag.equals("-")) {
      throw badFlag("'" + flag + "' after -- is not a compiler flag");
    }
    if (flag.matches("-?-std=(c|gnu)\\+\\+.*")) {
      throw cPlusPlus();
    }
  }

  private static void requireC(String language) {
    if (language.startsWith("c++")) {
      throw cPlusPlus();
    }
    if (!language.equals("c") && !language.equals("none")) {
      throw badFlag("the language '" + language + "' is not C");
    }
  }

  private static DiagnosticException cPlusPlus() {
    return notForCpp(
        "C++ flags for a C file are not supported",
        "name the file *.cpp; for a header, test a .cpp file that includes it");
  }

  /** The refusal of something that works for C only. */
  public static DiagnosticException notForCpp(String message, String advice) {
    return DiagnosticException.unsupported("cplusplus", message, advice);
  }

  private static DiagnosticException badFlag(String message) {
    return DiagnosticException.user(
        "bad-flag", message, "only flags for clang go after --; put file names before it");
  }
}
