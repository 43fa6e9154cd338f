package org.farkas.replay.trial;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.ToolRun;
import org.farkas.emit.request.EmittedFile;
import org.farkas.emit.request.OtherFile;
import org.farkas.emit.request.SuiteCompilers;
import org.farkas.exec.library.AtomicLibrary;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.frontend.clang.driver.InstalledCompilers;
import org.farkas.replay.build.NativeBuild;
import org.farkas.source.SourceModel;
import org.farkas.source.language.Language;

/**
 * The source under test as emitted files include it, and the compilers that they are tried with:
 * gcc if the machine has it and the suite is for it, and the clang that Farkas carries.
 *
 * @param suited which compilers the suite is for
 * @param folder where the emitted files will stand: includes are relative to it
 * @param sourceFile the source under test
 * @param others the program's other files
 * @param onlyInline functions that it defines for calls in place alone
 * @param flags the user's and the semantics flags, as seen from that folder
 */
public record TrialSource(
    BuildToolchain toolchain,
    SuiteCompilers suited,
    Path folder,
    Path sourceFile,
    List<OtherFile> others,
    Set<String> onlyInline,
    List<String> flags,
    Path scratch) {

  private static final Pattern IMPLICIT =
      Pattern.compile("implicit declaration of function [`']([^']+)'");

  /** A member of a type that clang's headers define, {@code max_align_t} say. */
  private static final Pattern OF_CLANG = Pattern.compile("no member named [`'‘]__clang_");

  /** Both compilers' words for a name that {@code #pragma GCC poison} forbids. */
  private static final Pattern POISONED =
      Pattern.compile("error: attempt to use (?:poisoned \"(\\w+)\"|a poisoned identifier)");

  private static final Pattern ERROR = Pattern.compile("\\berror: (.*)");

  public TrialSource {
    others = List.copyOf(others);
    onlyInline = Set.copyOf(onlyInline);
    flags = List.copyOf(flags);
  }

  /** The same source for suites that gcc can't compile. */
  public TrialSource suitedTo(SuiteCompilers compilers) {
    return new TrialSource(
        toolchain, compilers, folder, sourceFile, others, onlyInline, flags, scratch);
  }

  /** The project's kind of compiler comes first. */
  List<String> compilers() {
    List<String> compilers = new ArrayList<>();
    if (suited.withGcc()) {
      toolchain.gcc().map(Path::toString).ifPresent(compilers::add);
    }
    if (suited.clangRefusal().isEmpty() || compilers.isEmpty()) {
      boolean projects =
          toolchain.compiler().isPresent() && !toolchain.cross() && !toolchain.isGcc();
      compilers.add(projects ? 0 : compilers.size(), toolchain.clang().toString());
    }
    return compilers;
  }

  /** The machine's own compiler of C or C++, if it has one. */
  static Optional<String> compiler(boolean cpp) {
    return InstalledCompilers.usual(cpp ? Language.CPP : Language.C).map(Path::toString);
  }

  SuiteCompiler compilerOf(String compiler, SuiteCompiler.Variant variant) {
    List<SuiteBuild.Part> parts =
        new ArrayList<>(List.of(new SuiteBuild.Part("tests.c", List.of())));
    parts.addAll(SuiteBuild.partsOf(others));
    SuiteBuild build = new SuiteBuild("tests", !suited.withGcc(), flags, parts, suited.libraries());
    return new SuiteCompiler(toolchain, compiler, build, variant, folder, scratch);
  }

  /**
   * Prepares the varied trials of its suite.
   *
   * @param sample a plain program with any of the tests
   */
  public VariedTrial varied(String sample) {
    return new VariedTrial(
        compilerOf(compilers().getFirst(), SuiteCompiler.Variant.PLAIN), sample, List.of(), 1);
  }

  List<String> widthFlags() {
    return ClangFrontEnd.widthFlags(flags);
  }

  boolean isOurs(String compiler) {
    return compiler.equals(toolchain.clang().toString());
  }

  /**
   * The names of the source that macros hide from the tests of a file.
   *
   * @param more flags beside the source's
   */
  public SortedSet<String> hiddenNames(EmittedFile file, SourceModel model, List<String> more) {
    List<String> command = toolchain.command(compilers().getFirst(), flags);
    command.addAll(more);
    command.addAll(List.of("-x", "c"));
    return HiddenNames.in(
        file,
        command,
        name -> model.function(name).filter(each -> !each.fromSystemHeader()).isPresent(),
        folder,
        scratch);
  }

  /**
   * Why a compiler that refused an emitted file does not take the program itself, if that is so. No
   * file that includes its source can be compiled with it then.
   *
   * @param said what it, or its linker, said of the emitted file
   */
  Optional<String> refusal(String compiler, String said, Path object) {
    SortedSet<String> unknown = new TreeSet<>();
    for (String file : files()) {
      ToolRun plain = check(compiler, file, List.of("-w"), object);
      if (!plain.succeeded()) {
        return Optional.of(reason(plain.output()));
      }
      // Older compilers take what they don't know, builtins included, for functions.
      List<String> loud = List.of("-Wimplicit-function-declaration", "-Wno-error");
      Matcher implicit = IMPLICIT.matcher(check(compiler, file, loud, object).output());
      while (implicit.find()) {
        unknown.add(implicit.group(1));
      }
    }
    Set<String> undefined = NativeBuild.undefined(said);
    unknown.retainAll(undefined);
    if (!unknown.isEmpty()) {
      return Optional.of("it does not know " + String.join(", ", unknown));
    }
    if (missesAtomic(said)) {
      return Optional.of("its atomic operations need libatomic, which is not installed");
    }
    if (OF_CLANG.matcher(said).find()) {
      return Optional.of("the types in its headers differ from those in clang's headers");
    }
    Matcher poisoned = POISONED.matcher(said);
    if (poisoned.find()) {
      String name = Optional.ofNullable(poisoned.group(1)).orElse("a name that test programs need");
      return Optional.of(name + " is poisoned there (#pragma GCC poison)");
    }
    List<String> inline = undefined.stream().filter(onlyInline::contains).sorted().toList();
    return inline.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the inline function %s needs an external definition from another file (--with)"
                .formatted(String.join(", ", inline)));
  }

  static boolean usesPoisonedName(String said) {
    return POISONED.matcher(said).find();
  }

  /** Whether a linker misses functions of libatomic. */
  static boolean missesAtomic(String said) {
    return NativeBuild.undefined(said).stream().anyMatch(AtomicLibrary::contains);
  }

  private List<String> files() {
    return Stream.concat(Stream.of(sourceFile.toString()), others.stream().map(OtherFile::path))
        .toList();
  }

  /** Compiles a file by itself: what sections may hold together, and assembler code, comes late. */
  private ToolRun check(String compiler, String file, List<String> warnings, Path object) {
    List<String> command = toolchain.command(compiler, List.of("-fno-pie"));
    command.addAll(flags);
    command.addAll(warnings);
    command.addAll(List.of("-x", "c", "-c", file, "-o", object.toString()));
    return SuiteCompiler.run(command, folder, scratch);
  }

  /** The first error, without its place: that names folders of this machine. */
  static String reason(String said) {
    return said.lines()
        .map(ERROR::matcher)
        .filter(Matcher::find)
        .map(matcher -> matcher.group(1))
        .findFirst()
        .orElse("it gives no reason");
  }
}
