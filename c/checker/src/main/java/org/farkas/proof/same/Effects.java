package org.farkas.proof.same;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.Reachable;
import org.farkas.cfg.FunctionGraph;
import org.farkas.cfg.Loops;
import org.farkas.cfg.regions.MemoryRegions;
import org.farkas.exec.library.BuiltInFunctions;
import org.farkas.exec.library.ForeignCode;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.NotNull;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.jspecify.annotations.NullMarked;

/** What a call that is not followed may depend on and do, in either version. */
@NullMarked
final class Effects {
  enum Kind {
    COMPUTES,
    READS,
    ACTS
  }

  record Effect(Kind kind, boolean mayLoop) {}

  private static final Pattern READERS =
      Pattern.compile("str(n?len|n?cmp|r?chr|str|c?spn|pbrk)|mem(cmp|chr)");
  private static final Pattern COMPUTING_INTRINSIC =
      Pattern.compile(
          "llvm\\.(minnum|maxnum|fma|is\\.fpclass|expect|stack(save|restore)|[su](add|sub|mul)\\.with)\\b.*");

  private final List<Version> versions;
  private final boolean readsErrno;
  private final Map<String, Effect> known = new HashMap<>();

  Effects(Version before, Version after) {
    versions = List.of(before, after);
    readsErrno =
        versions.stream()
            .flatMap(it -> it.module().functions().keySet().stream())
            .anyMatch(it -> it.startsWith("__errno") || it.matches("fe(set|get|test).*"));
  }

  /** The name of a library function or an intrinsic, without its types. */
  static String plainName(String name) {
    return name.startsWith("llvm.") ? name.split("\\.", -1)[1] : name;
  }

  static boolean isCheck(String name) {
    return name.startsWith("__ubsan_handle_");
  }

  /**
   * Whether a function without a body computes a result for any arguments, and does nothing else.
   */
  boolean isTotal(String name) {
    return COMPUTING_INTRINSIC.matcher(name).matches()
        || (BuiltInFunctions.isMathematical(plainName(name))
            && (name.startsWith("llvm.") || !readsErrno));
  }

  synchronized Effect of(String name) {
    return known.computeIfAbsent(name, this::find);
  }

  private Effect find(String name) {
    SortedSet<Kind> kinds = new TreeSet<>(Set.of(Kind.COMPUTES));
    boolean loops = false;
    for (Version version : versions) {
      MemoryRegions regions = new MemoryRegions(version.module());
      for (String each : Reachable.from(name, it -> callees(version, it))) {
        Function body = version.body(each).orElse(null);
        if (body == null) {
          kinds.add(declared(version, each));
        } else {
          body.instructions().forEach(it -> kinds.add(kind(it, body, regions, version.module())));
          kinds.add(body.holdsUnsupported() ? Kind.ACTS : Kind.COMPUTES);
          loops |=
              !Loops.of(FunctionGraph.of(body), 0).loops().isEmpty()
                  || Reachable.fromAll(
                          callees(version, each), (String it) -> callees(version, it).stream())
                      .contains(each);
        }
        if (kinds.contains(Kind.ACTS)) {
          return new Effect(Kind.ACTS, true);
        }
      }
    }
    return new Effect(kinds.last(), loops);
  }

  private static List<String> callees(Version version, String name) {
    return version.body(name).stream()
        .flatMap(Function::instructions)
        .flatMap(
            it ->
                it instanceof Instruction.Call call && !isCopy(call)
                    ? Stream.of(call.calleeName())
                    : Stream.empty())
        .toList();
  }

  static boolean isCopy(Instruction.Call call) {
    return call.calleeName().startsWith("llvm.mem");
  }

  private Kind declared(Version version, String name) {
    Function function = version.module().functions().get(name);
    Set<Function.Promise> promises = function == null ? Set.of() : function.promises();
    if (version.definitions().containsKey(name)) {
      return Kind.ACTS;
    }
    if (isTotal(name)
        || isCheck(name)
        || name.equals(NotNull.PROMISED)
        || promises.contains(Function.Promise.CONST)) {
      return Kind.COMPUTES;
    }
    return READERS.matcher(name).matches() || promises.contains(Function.Promise.PURE)
        ? Kind.READS
        : Kind.ACTS;
  }

  private static Kind kind(
      Instruction instruction, Function body, MemoryRegions regions, Module module) {
    Predicate<Value> own =
        pointer ->
            switch (regions.origin(body, pointer).orElse(pointer)) {
              case Value.Register it ->
                  regions.definition(body, it.index()).orElse(null) instanceof Instruction.Allocate;
              case Value.GlobalAddress it ->
                  Objects.requireNonNull(module.globals().get(it.name())).constant();
              default -> !(pointer.type() instanceof Type.Pointer);
            };
    return switch (instruction) {
      case Instruction it when ForeignCode.isVolatile(it) -> Kind.ACTS;
      case Instruction.Store it when !own.test(it.address()) -> Kind.ACTS;
      case Instruction.Load it when !own.test(it.address()) -> Kind.READS;
      case Instruction.Call it when isCopy(it) && !own.test(it.arguments().getFirst()) -> Kind.ACTS;
      case Instruction.Call it when isCopy(it) && !own.test(it.arguments().get(1)) -> Kind.READS;
      case Instruction.Call it when it.byValueBytes().stream().anyMatch(bytes -> bytes > 0) ->
          Kind.READS;
      default -> Kind.COMPUTES;
    };
  }
}
