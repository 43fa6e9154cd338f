package org.farkas.proof;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.cfg.CallGraph;
import org.farkas.cfg.CodeDistances;
import org.farkas.cfg.PointerNumbers;
import org.farkas.criteria.Target;
import org.farkas.exec.library.ForeignCode;
import org.farkas.ir.CodePoint;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Value;
import org.farkas.model.NamedAssumption;
import org.farkas.proof.query.Unit;
import org.farkas.proof.walk.Marks;
import org.jspecify.annotations.NullMarked;

/**
 * Says what an offered assumption would exclude before one target, so that the user can judge it.
 * It names the nearest place at which the assumption acts, and what the code reads after it. The
 * text is only advice: no verdict depends on it.
 */
@NullMarked
public final class ExcludedEffects {
  private static final int MOST_OBJECTS = 3;

  private record Site(Function function, Instruction instruction, CodePoint next) {
    SourceSpan where() {
      return instruction.where();
    }
  }

  private final Unit unit;
  private final ForeignCode foreign;
  private final ObjectNames names;
  private final CallGraph calls;

  /** The instructions of the user's functions that the unit may run. */
  private final List<Site> sites;

  public ExcludedEffects(Unit unit) {
    this.unit = unit;
    this.foreign = unit.foreignCode();
    this.names = new ObjectNames(unit);
    this.calls = CallGraph.of(unit.module());
    this.sites =
        unit.bodies().stream()
            .filter(each -> unit.source().defines(each.name()))
            .flatMap(ExcludedEffects::sitesOf)
            .filter(each -> each.where().line() > 0)
            .toList();
  }

  private static Stream<Site> sitesOf(Function function) {
    return function.blocks().stream()
        .flatMap(
            block ->
                IntStream.range(0, block.instructions().size())
                    .mapToObj(
                        i ->
                            new Site(
                                function,
                                block.instructions().get(i),
                                new CodePoint(function.name(), block.index(), i + 1))));
  }

  /** A phrase such as "a write to `ready` by poll() at pump.c:8". */
  public String of(NamedAssumption assumption, Target target) {
    String subject = assumption.subject();
    return switch (assumption.name()) {
      case LOCAL_EFFECTS, LOCAL_CALLBACKS -> ofCall(assumption, target);
      case NOT_OVERRIDDEN ->
          "any other value or effect of `%s`".formatted(subject)
              + at(nearest(target, (_, each) -> isAbout(assumption, each)));
      case STABLE_VOLATILE ->
          ofInterrupt(
              target,
              (function, each) -> foreign.object(function, each).equals(Optional.of(assumption)));
      case NO_INTERRUPTS -> ofInterrupt(target, (_, each) -> ForeignCode.isVolatile(each));
      case VALID_POINTERS ->
          "a misaligned pointer, or a number used as a pointer"
              + at(nearest(target, (_, each) -> PointerNumbers.looksAtAddress(each)));
      case DECLARED_ARRAYS -> "a call of %s() with NULL or with a shorter array".formatted(subject);
    };
  }

  private String ofCall(NamedAssumption assumption, Target target) {
    Optional<Site> call = nearest(target, (_, each) -> isAbout(assumption, each));
    String callee =
        assumption.name() == NamedAssumption.Name.LOCAL_CALLBACKS
            ? "the function that is called through a pointer"
            : assumption.subject() + "()";
    List<String> written = call.map(it -> readAfter(it, target)).orElse(List.of());
    return written.isEmpty()
        ? "a callback from %s%s, or a result that points to existing memory"
            .formatted(callee, at(call))
        : "a write to %s by %s%s".formatted(String.join(" or ", written), callee, at(call));
  }

  /** In C++, the user's code calls a stub through a generated function. */
  private boolean isAbout(NamedAssumption assumption, Instruction instruction) {
    if (!(instruction instanceof Instruction.Call call)) {
      return false;
    }
    String name = call.calleeName();
    if (name.isEmpty()) {
      return assumption.name() == NamedAssumption.Name.LOCAL_CALLBACKS;
    }
    boolean generated = unit.module().defines(name) && !unit.source().defines(name);
    return Stream.concat(
            Stream.of(name), generated ? calls.directCallees(name).stream() : Stream.empty())
        .anyMatch(each -> foreign.excludedBy(each).equals(Optional.of(assumption)));
  }

  private String ofInterrupt(Target target, BiPredicate<Function, Instruction> isAccess) {
    Optional<Site> access = nearest(target, isAccess);
    List<String> changed = access.map(it -> readAfter(it, target)).orElse(List.of());
    return "a change of %s by an interrupt, a thread or a device%s"
        .formatted(changed.isEmpty() ? "memory" : String.join(" or ", changed), at(access));
  }

  private static String at(Optional<Site> site) {
    return site.map(it -> " at " + it.where().fileAndLine()).orElse("");
  }

  private Optional<Site> nearest(Target target, BiPredicate<Function, Instruction> wanted) {
    return before(target).filter(it -> wanted.test(it.function(), it.instruction())).findFirst();
  }

  /** The sites that may run before a target, the nearest first. */
  private Stream<Site> before(Target target) {
    Set<CodePoint> marks = Marks.places(unit.module(), unit.source(), List.of(target));
    Set<String> owners = marks.stream().map(CodePoint::function).collect(Collectors.toSet());
    CodeDistances distances = CodeDistances.to(unit.module(), marks);
    Map<Boolean, List<Site>> byOwner =
        sites.stream()
            .collect(Collectors.partitioningBy(it -> owners.contains(it.function().name())));
    Comparator<Site> byDistance =
        Comparator.comparingInt(it -> Math.abs(target.where().line() - it.where().line()));
    return Stream.concat(
        byOwner.getOrDefault(true, List.of()).stream()
            .filter(it -> distances.canReach(List.of(it.next())))
            .sorted(byDistance),
        byOwner.getOrDefault(false, List.of()).stream().sorted(byDistance));
  }

  /** The objects that foreign code at a site can change, and that are read before the target. */
  private List<String> readAfter(Site site, Target target) {
    List<Site> loads =
        before(target).filter(it -> it.instruction() instanceof Instruction.Load).toList();
    List<Value> arguments =
        site.instruction() instanceof Instruction.Call call ? call.arguments() : List.of();
    return loads.stream()
        .filter(load -> load.equals(site) || mayFollow(site, load))
        .flatMap(
            load ->
                names
                    .of(
                        load.function(),
                        ((Instruction.Load) load.instruction()).address(),
                        site.function(),
                        arguments)
                    .stream())
        .distinct()
        .limit(MOST_OBJECTS)
        .toList();
  }

  private boolean mayFollow(Site first, Site second) {
    CodePoint next = second.next();
    CodePoint start = new CodePoint(next.function(), next.block(), next.instruction() - 1);
    return !first.function().name().equals(next.function())
        || CodeDistances.to(unit.module(), Set.of(start)).canReach(List.of(first.next()));
  }
}
