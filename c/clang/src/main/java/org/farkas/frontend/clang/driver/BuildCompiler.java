package org.farkas.frontend.clang.driver;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The compiler of a build. It adds the flags that say what the compiler's target is: from its own
 * answers if it is installed, else from its name, else that the target is unknown.
 *
 * @param name without its folder
 * @param installed its file, if this machine has it
 * @param folder where the build runs it
 */
@NullMarked
public record BuildCompiler(String name, Optional<Path> installed, Path folder) {
  private static final Pattern NAME =
      Pattern.compile(
          "(?i)(?:([\\w.-]+)-)?(gcc|cc|[gc]\\+\\+|clang(?:\\+\\+)?)"
              + "(?:-?[\\d.]+|-posix|-win32)*(?:\\.exe)?");

  /** Only a program with such a name is run. */
  private static final Pattern MAY_BE_ASKED =
      Pattern.compile("(?i).*(cc|\\+\\+|cxx|clang|icp?x).*");

  /** The flags that may change types or the target's macros. */
  private static final Pattern OF_TARGET =
      Pattern.compile("-m[\\w.=+-]+|-E[BL]|-f(no-)?((un)?signed-char|short-enums)");

  /** Those of them that clang knows for all targets that have them. */
  private static final Pattern OF_TYPES =
      Pattern.compile("-m(32|64|abi=.*|ips.*|(big|little)(-endian)?|general-regs-only)|-[Ef].*");

  /** The macros that name a processor, its features or a system. */
  private static final Pattern TARGET_MACRO =
      Pattern.compile(
          "(?!__ARM_(ACLE|FP16|SIZEOF))(?i:_{1,2}(aarch64|arm64|arm_|xtensa|xchal_|powerpc|ppc"
              + "|altivec|vsx|power\\d|arch_p|call_elf|mips|loongarch|s390|sparc|m68k|mc68|tricore"
              + "|wasm|emscripten|nios2|microblaze|arc_|sh_|rx_|rl78|v850|win(32|64)|mingw|cygwin"
              + "|apple__|mach__|android|\\w+bsd__|qnx|vxworks|rtems)\\w*)|WIN(32|64)");

  /** MinGW's keywords for calling conventions and DLLs. */
  private static final List<String> WINDOWS_KEYWORDS =
      List.of("-D__declspec(x)=", "-D__cdecl=", "-D__stdcall=", "-D__fastcall=");

  /** Whether a name is that of gcc or clang, with or without a target and a version. */
  public static boolean isUsualName(String name) {
    return NAME.matcher(name).matches();
  }

  /** The flags that a user typed, with the model of a target that only clang knows. */
  static List<String> withModelOfNamedTarget(List<String> flags) {
    return CrossTarget.tripleOf(flags)
        .filter(triple -> !FlagMeanings.runsHere(triple) && CrossTarget.of(flags).isEmpty())
        .flatMap(triple -> asClangKnows(triple, flags))
        .orElse(flags);
  }

  /** A command's normalized flags, with those that its compiler implies. */
  public List<String> complete(List<String> flags, Language language) {
    List<String> all = asItAnswers(flags).orElseGet(() -> withFloatAbiOfClang(asItIsNamed(flags)));
    // Only gcc has short enums by default.
    boolean wideEnums =
        name.contains("clang") && CrossTarget.of(all).filter(CrossTarget::shortEnums).isPresent();
    List<String> implied =
        asked().map(each -> BuildToolchain.impliedFlags(each, language, all)).orElse(List.of());
    return joined(
        NotModelled.marked(wideEnums ? joined(List.of("-fno-short-enums"), all) : all), implied);
  }

  /** Its file, if Farkas may run it. */
  public Optional<Path> asked() {
    return installed.filter(_ -> MAY_BE_ASKED.matcher(name).matches());
  }

  private Optional<List<String>> asItAnswers(List<String> flags) {
    if (asked().isEmpty()) {
      return Optional.empty();
    }
    CompilerQuery query = new CompilerQuery(asked().get(), folder);
    Optional<String> given = CrossTarget.tripleOf(flags);
    Map<String, String> macros =
        query.macros(joined(given.map("--target="::concat).stream().toList(), ofTarget(flags)));
    Optional<TargetModel> model = TargetModel.ofMacros(macros);
    if (model.isEmpty()) {
      return Optional.empty();
    }
    if (isThisMachine(macros)) {
      List<String> implied = new ArrayList<>();
      if (model.get().pointerBits() == 32 && !FlagMeanings.narrow(flags)) {
        implied.add("-m32");
      }
      if (model.get().unsignedChar() && !flags.contains("-funsigned-char")) {
        implied.add("-funsigned-char");
      }
      return Optional.of(joined(implied, flags));
    }
    String triple = given.or(query::triple).or(this::prefix).orElse("unknown");
    return Optional.of(forTarget(triple, model.get(), macros, withFloatAbi(macros, flags)));
  }

  /** Names the floating-point ABI of an Arm compiler whose default uses the processor's unit. */
  private static List<String> withFloatAbi(Map<String, String> macros, List<String> flags) {
    if (!macros.containsKey("__arm__")
        || !macros.containsKey("__ARM_FP")
        || flags.stream().anyMatch(flag -> flag.matches("-mfloat-abi=.*|-m(soft|hard)-float"))) {
      return flags;
    }
    String abi = macros.containsKey("__ARM_PCS_VFP") ? "hard" : "softfp";
    return joined(List.of("-mfloat-abi=" + abi), flags);
  }

  /** Unlike gcc, clang uses the floating-point unit of an Arm processor by default. */
  private List<String> withFloatAbiOfClang(List<String> flags) {
    return name.contains("clang")
            && CrossTarget.of(flags).filter(CrossTarget::hasDefaultSoftFloat).isPresent()
        ? joined(List.of("-mfloat-abi=softfp"), flags)
        : flags;
  }

  private static boolean isThisMachine(Map<String, String> macros) {
    boolean x86 =
        macros.containsKey("__i386__")
            || (macros.containsKey("__x86_64__") && !macros.containsKey("__ILP32__"));
    return x86 && macros.containsKey("__linux__") && !macros.containsKey("__ANDROID__");
  }

  private List<String> asItIsNamed(List<String> flags) {
    Optional<String> given = CrossTarget.tripleOf(flags);
    if (given.isPresent()) {
      return withModelOfNamedTarget(flags);
    }
    String triple = prefix().orElse("");
    List<String> named = joined(List.of("--target=" + triple), flags);
    if (!triple.isEmpty() && CrossTarget.of(named).isPresent()) {
      return named;
    }
    if (FlagMeanings.runsHere(triple) && !triple.matches(".*(x32|android.*)")) {
      return triple.startsWith("i") ? joined(List.of("-m32"), flags) : flags;
    }
    Optional<List<String>> known =
        triple.isEmpty() ? Optional.empty() : asClangKnows(triple, flags);
    if (known.isPresent()) {
      return known.get();
    }
    if (CrossTarget.of(flags).isPresent()) {
      return flags;
    }
    boolean plain = triple.isEmpty() && isUsualName(name);
    return joined(
        flags, List.of(plain ? NotModelled.MISSING_COMPILER : NotModelled.compiler(name)));
  }

  private Optional<String> prefix() {
    Matcher parts = NAME.matcher(name);
    return parts.matches() ? Optional.ofNullable(parts.group(1)) : Optional.empty();
  }

  /** Clang may lack some flags of the target; those that choose types are never left out. */
  private static Optional<List<String>> asClangKnows(String triple, List<String> flags) {
    List<String> all = ofTarget(flags);
    if (triple.startsWith("aarch64")) {
      all.removeIf("-mabi=lp64"::equals); // the default, for which clang has another name
    }
    return Stream.of(
            all,
            all.stream()
                .filter(OF_TYPES.asMatchPredicate().or(flag -> flag.matches("-m(cpu|arch)=.*")))
                .toList(),
            all.stream().filter(OF_TYPES.asMatchPredicate()).toList())
        .map(some -> joined(List.of("--target=" + triple), some))
        .map(CompilerQuery.ofBuiltInClang()::macros)
        .flatMap(
            macros ->
                TargetModel.ofMacros(macros)
                    .map(model -> forTarget(triple, model, macros, flags))
                    .stream())
        .findFirst();
  }

  private static List<String> forTarget(
      String triple, TargetModel model, Map<String, String> macros, List<String> flags) {
    List<String> all = new ArrayList<>();
    if (CrossTarget.tripleOf(flags).isEmpty()) {
      all.add("--target=" + triple);
    }
    // Clang supplies the macros of the families that Farkas knows by name.
    if (CrossTarget.of(List.of("--target=" + triple)).isEmpty()) {
      macros.forEach(
          (macro, value) -> {
            if (TARGET_MACRO.matcher(macro).matches()) {
              all.add(CrossFlags.definition(macro, value));
            }
          });
    }
    if (macros.containsKey("_WIN32")) {
      all.addAll(WINDOWS_KEYWORDS);
    }
    all.addAll(flags);
    all.add(model.flag());
    return all;
  }

  private static List<String> ofTarget(List<String> flags) {
    List<String> found = new ArrayList<>();
    for (Iterator<String> rest = flags.iterator(); rest.hasNext(); ) {
      String flag = rest.next();
      if (ClangFlags.takesValue(flag) && rest.hasNext()) {
        rest.next();
      } else if (OF_TARGET.matcher(flag).matches()) {
        found.add(flag);
      }
    }
    return found;
  }

  private static List<String> joined(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
