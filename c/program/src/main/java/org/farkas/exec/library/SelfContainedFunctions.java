package org.farkas.exec.library;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Value;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.jspecify.annotations.NullMarked;

/**
 * Functions of C and POSIX that write only through their arguments. They keep no pointer, call no
 * function of the program, and do not synchronise with other threads. Those that write or flush a
 * file are not among them, because the program may have mapped it.
 */
@NullMarked
final class SelfContainedFunctions {
  private static final Pattern NAMES =
      Pattern.compile(
          String.join(
              "|",
              "w?mem(chr|cmp|cpy|move|set|rchr|mem)|(explicit_)?bzero|strerror(_r)?|str[fp]time",
              "(str|wcs)(n?(case)?cmp|[nl]?cpy|[nl]?cat|n?len|r?chr|(case)?str|c?spn|pbrk|coll)",
              "(str|wcs)to(u?ll?|[iu]max|f|l?d)|isw?(alnum|alpha|digit|lower|upper|space|print)",
              "tow?(lower|upper)|v?sn?printf|[hn]to[nh][sl]|inet_(pton|ntop|addr)",
              "s?rand(_r|om)?|[dln]rand48|getenv|time|clock(_gettime)?|gettimeofday|gmtime(_r)?",
              "f(open|tello?|eof|error|ileno)|clearerr|remove|rename",
              "open|close|lseek|[fl]?stat|unlink|access|getpid"));

  private SelfContainedFunctions() {}

  /** Whether a function without a body is one. */
  static boolean contains(String name, SourceModel source) {
    if (LibraryModels.treatment(name) != LibraryModels.Treatment.STUB) {
      return !name.matches("f(write|flush)(_unlocked)?|(__)?v?dprintf(_chk)?");
    }
    return source
        .function(name)
        .filter(FunctionInfo::fromSystemHeader)
        .filter(each -> NAMES.matcher(LibraryNames.spelled(name)).matches() || isMath(each.type()))
        .isPresent();
  }

  /**
   * Whether a module may print with this function to a mapped file. Only one that maps files or
   * redirects streams itself is taken to do so through stdout and stderr.
   */
  static boolean printsToFile(String name, Module module) {
    if (OutputFunctions.contains(name)
        && Stream.of("mmap", "mmap64", "freopen", "freopen64", "dup2", "dup3")
            .anyMatch(module.functions()::containsKey)) {
      return true;
    }
    boolean streamFirst = name.matches("(__)?v?fw?printf(_chk)?");
    if (!streamFirst && !name.matches("(fputs|fputc|(_IO_)?putc)(_unlocked)?")) {
      return false;
    }
    List<Function> callers =
        module.functions().values().stream().filter(each -> each.calls(name::equals)).toList();
    return callers.isEmpty()
        || !callers.stream()
            .allMatch(each -> passesStandardStreams(each, name, streamFirst ? 0 : 1));
  }

  private static boolean passesStandardStreams(Function caller, String callee, int position) {
    Map<Integer, Instruction> definitions = caller.definitions();
    return caller
        .instructions()
        .allMatch(
            each ->
                !(each instanceof Instruction.Call call && call.calleeName().equals(callee))
                    || (position < call.arguments().size()
                        && call.arguments().get(position) instanceof Value.Register stream
                        && definitions.get(stream.index()) instanceof Instruction.Load load
                        && load.address() instanceof Value.GlobalAddress variable
                        && variable.name().matches("stdout|stderr")));
  }

  private static boolean isMath(CType.Function type) {
    return type.result() instanceof CType.Floating
        && type.parameters().stream().anyMatch(CType.Floating.class::isInstance)
        && type.parameters().stream().noneMatch(CType::containsPointer);
  }
}
