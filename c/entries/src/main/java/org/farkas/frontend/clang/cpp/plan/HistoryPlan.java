package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isCopyAssignmentOperator;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isMoveAssignmentOperator;
import static org.bytedeco.llvm.global.clang.clang_getResultType;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.MemberUses;
import org.farkas.frontend.clang.cpp.declared.MethodRoles;
import org.farkas.frontend.clang.cpp.declared.Registration;
import org.farkas.frontend.clang.cpp.plan.ArgumentPlan.Place;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Step;
import org.farkas.source.CppCall;
import org.farkas.source.cpp.CallHistory;
import org.jspecify.annotations.NullMarked;

/** Chooses the methods that change an object before the unit gets it: a {@link CallHistory}. */
@NullMarked
final class HistoryPlan {
  private static final int MOST_METHODS = 12;
  private static final int MOST_CHOICES = 16;
  private static final int MOST_CALLBACKS = 4;

  private final CppFile file;
  private final CppClasses classes;
  private final EntrySignature signature;
  private final ArgumentPlan arguments;
  private final CXType type;
  private final CppArgument self;
  private final CallbackPlan callbacks;
  private final PositionPlan positions;
  private final BiFunction<AstNode, List<CppArgument>, CppCall> preparing;

  /** By a type and its number among the like parameters of a method, the parameter of a row. */
  private final Map<String, Integer> rows = new HashMap<>();

  /**
   * Starts a plan for one object.
   *
   * @param preparing makes the call of a method on that object
   */
  HistoryPlan(
      CppFile file,
      EntrySignature signature,
      ArgumentPlan arguments,
      CXType type,
      CppArgument self,
      BiFunction<AstNode, List<CppArgument>, CppCall> preparing) {
    this.file = file;
    this.classes = file.classes();
    this.signature = signature;
    this.arguments = arguments;
    this.type = type;
    this.self = self;
    this.callbacks = new CallbackPlan(file, signature, arguments);
    this.positions = new PositionPlan(file, arguments, type, self);
    this.preparing = preparing;
  }

  /**
   * One step, or none if no method matters.
   *
   * @param called the methods that earlier steps call, and that need no repetition
   */
  List<Step> steps(String name, Place place, Set<AstNode> called) {
    if (place.calls() == 0) {
      return List.of();
    }
    List<Registration> sites = registrations(place);
    Place reading = place;
    for (Registration each : sites) {
      reading = reading.usedBy(each.uses(file.uses()));
    }
    List<AstNode> methods =
        Stream.concat(
                sites.stream().flatMap(each -> callbacks.registrars(type, each).limit(1)),
                mutators(reading).stream())
            .distinct()
            .filter(it -> !called.contains(it))
            .toList();
    List<CppCall> calls = new ArrayList<>();
    List<AstNode> withFixedArguments = new ArrayList<>();
    for (AstNode each : methods) {
      if (calls.size() < MOST_METHODS && signature.hasRoom()) {
        Optional<CppCall> call = repeatable(each, name, 1, place);
        call.ifPresent(calls::add);
        call.filter(this::hasFixedArguments).ifPresent(_ -> withFixedArguments.add(each));
      }
    }
    for (Registration each : sites) {
      callback(each, name, sites.indexOf(each) + 1, place).ifPresent(calls::add);
    }
    for (AstNode each : withFixedArguments) {
      if (calls.size() < MOST_CHOICES && signature.hasRoom()) {
        repeatable(each, name, 2, place).ifPresent(calls::add);
      }
    }
    if (calls.isEmpty()) {
      return List.of();
    }
    int length = CallHistory.length(place.calls());
    int selector =
        signature.value(place.prefix() + name + "_calls", CallHistory.calls(calls, length));
    signature.value(place.prefix() + name + "_times", CallHistory.times(length));
    return List.of(new Step(selector, calls));
  }

  /** The callbacks that may change what the unit reads. A unit's own lambdas have other entries. */
  private List<Registration> registrations(Place place) {
    return callbacks.of(type).stream()
        .filter(each -> place.depth() == 0 && !each.host().spelling().equals(arguments.unit))
        .filter(
            each -> !Collections.disjoint(each.uses(file.uses()).written(), place.uses().used()))
        .limit(MOST_CALLBACKS)
        .toList();
  }

  private Optional<CppCall> callback(Registration site, String name, int number, Place place) {
    List<CXType> types = site.slot().parameters();
    Place inner = place.within(name + "_callback" + number, 0).usedBy(site.uses(file.uses()));
    Optional<List<CppArgument>> values =
        types.stream().allMatch(each -> number(each).isPresent())
            ? Optional.of(addRows(new TreeMap<>(), types, name, place))
            : arguments.lists.ofCallback(site, inner);
    return values.map(
        it ->
            arguments.preparing(
                callbacks.call(site, self, it, inner), clang_getResultType(site.slot().type())));
  }

  private static Place inner(AstNode method, String name, Place place) {
    return place.within(name + "_" + CppNames.identifier(method.spelling()), 0);
  }

  private boolean hasFixedArguments(CppCall call) {
    return call.arguments().stream().skip(1).anyMatch(it -> !rows.containsValue(it.parameter()));
  }

  /** A number beside a pointer is probably its length, so it does not come from a row. */
  private Optional<CppCall> repeatable(AstNode method, String name, int variant, Place place) {
    Place inner = inner(method, name + "_call" + variant, place);
    List<CXType> types = CppTypes.parameters(method.cursor());
    boolean hasRows =
        types.stream().noneMatch(each -> each.kind() == CXType_Pointer)
            && types.stream().anyMatch(each -> number(each).isPresent());
    return signature
        .attempt(() -> positions.all(method.cursor(), inner))
        .or(
            () ->
                hasRows
                    ? signature.attempt(() -> withRows(method, types, name, place, inner))
                    : Optional.empty())
        .or(() -> arguments.of(method, inner))
        .map(values -> preparing.apply(method, values));
  }

  /** Rows are added last, when nothing can fail any more. */
  private Optional<List<CppArgument>> withRows(
      AstNode method, List<CXType> types, String name, Place place, Place inner) {
    SortedMap<Integer, CppArgument> values = new TreeMap<>();
    for (int i = 0; i < types.size(); i++) {
      if (number(types.get(i)).isEmpty()) {
        Optional<CppArgument> value =
            arguments.of(
                types.get(i),
                CppNames.parameterName(method.cursor(), i),
                inner.usedBy(file.uses().of(method.spelling())));
        if (value.isEmpty()) {
          return Optional.empty();
        }
        values.put(i, value.get());
      }
    }
    return Optional.of(addRows(values, types, name, place));
  }

  /** Takes the arguments that are still missing from rows. */
  private List<CppArgument> addRows(
      SortedMap<Integer, CppArgument> values, List<CXType> types, String name, Place place) {
    Map<String, Integer> counts = new HashMap<>();
    for (int i = 0; i < types.size(); i++) {
      if (!values.containsKey(i)) {
        String spelling = CppNames.unqualified(CppTypes.referred(types.get(i)));
        CType row =
            CallHistory.row(number(types.get(i)).orElseThrow(), CallHistory.length(place.calls()));
        int parameter =
            rows.computeIfAbsent(
                spelling + " " + counts.merge(spelling, 1, Integer::sum),
                key ->
                    signature.value(place.prefix() + name + "_" + CppNames.identifier(key), row));
        values.put(i, new CppArgument.Value(parameter, spelling));
      }
    }
    return List.copyOf(values.values());
  }

  /** The type of a parameter that takes a number and does not change it. */
  private Optional<CType> number(CXType parameter) {
    CXType value = CppTypes.referred(parameter);
    boolean output = parameter.kind() == CXType_LValueReference && !CTypeReader.constant(value);
    return output || CppTypes.isDependent(value) || CppNames.of(value).contains("(")
        ? Optional.empty()
        : file.types().number(value).filter(each -> each.sizeBytes() <= Long.BYTES);
  }

  /**
   * The methods that may change what the unit reads, most members first; then those that may change
   * what these methods read; then those that use the same members, and may write through them.
   */
  private List<AstNode> mutators(Place place) {
    List<AstNode> methods =
        classes.methods(type).stream()
            .filter(each -> !CppClasses.isConst(each))
            .filter(each -> each.definition().isPresent())
            .filter(each -> !isCopy(each))
            .toList();
    List<AstNode> direct = writing(methods, place.uses().used());
    Set<String> needed = new HashSet<>();
    direct.forEach(each -> needed.addAll(file.uses().of(each.spelling()).used()));
    List<AstNode> others =
        methods.stream()
            .filter(each -> file.uses().mayWriteIndirectly(each.spelling(), place.uses()))
            .toList();
    List<AstNode> stubbed =
        classes.methods(type).stream()
            .filter(
                each ->
                    new MethodRoles(classes)
                        .memberOfSetter(each)
                        .filter(it -> place.uses().used().contains(it.spelling()))
                        .isPresent())
            .toList();
    // The handlers of a state machine may read and write any member.
    List<AstNode> dispatching =
        methods.stream()
            .filter(_ -> dispatches(place.uses()))
            .filter(
                each ->
                    dispatches(file.uses().of(each.spelling()))
                        || !file.uses().of(each.spelling()).written().isEmpty())
            .toList();
    return Stream.of(direct, stubbed, writing(methods, needed), others, dispatching)
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  private static boolean dispatches(MemberUses.Uses uses) {
    return uses.callees().contains(MemberUses.MEMBER_POINTER);
  }

  /** Such an assignment gives no state that a constructor does not give. */
  private static boolean isCopy(AstNode method) {
    return clang_CXXMethod_isCopyAssignmentOperator(method.cursor()) != 0
        || clang_CXXMethod_isMoveAssignmentOperator(method.cursor()) != 0;
  }

  private List<AstNode> writing(List<AstNode> methods, Set<String> members) {
    Map<AstNode, Long> counts = new HashMap<>();
    for (AstNode each : methods) {
      Set<String> written = file.uses().of(each.spelling()).written();
      counts.put(each, written.stream().filter(members::contains).count());
    }
    List<AstNode> ranked =
        methods.stream()
            .filter(each -> counts.getOrDefault(each, 0L) > 0)
            .sorted(Comparator.comparingLong(each -> -counts.getOrDefault(each, 0L)))
            .toList();
    // Methods that alone write a member come first, so that the limit cuts only repetitions.
    Set<String> missing = new HashSet<>(members);
    List<AstNode> first = new ArrayList<>();
    for (AstNode each : ranked) {
      if (missing.removeAll(file.uses().of(each.spelling()).written())) {
        first.add(each);
      }
    }
    return Stream.concat(first.stream(), ranked.stream()).distinct().toList();
  }
}
