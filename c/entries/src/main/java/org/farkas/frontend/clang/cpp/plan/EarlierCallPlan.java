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
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the methods that may change an object before the unit gets it. A test makes at most two
 * such calls. Longer sequences come from the library search.
 */
@NullMarked
final class EarlierCallPlan {
  private static final int MOST_METHODS = 12;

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

  /**
   * Starts a plan for one object.
   *
   * @param preparing makes the call of a method on that object
   */
  EarlierCallPlan(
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
   * One step for each call, or none if no method matters.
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
    List<Step> steps = new ArrayList<>();
    for (int position = 1; position <= place.calls(); position++) {
      String stem = name + "_call" + position;
      List<CppCall> calls = new ArrayList<>();
      for (AstNode each : methods) {
        if (calls.size() < MOST_METHODS && signature.hasRoom()) {
          call(each, stem, place).ifPresent(calls::add);
        }
      }
      for (Registration each : sites) {
        callback(each, stem + "_callback" + (sites.indexOf(each) + 1), place).ifPresent(calls::add);
      }
      if (!calls.isEmpty()) {
        int selector = signature.value(place.prefix() + stem, selectorOf(calls));
        steps.add(new Step(selector, calls, Step.Kind.EARLIER));
      }
    }
    return steps;
  }

  /** Random inputs prefer the enumerators of a type. */
  private static CType selectorOf(List<CppCall> calls) {
    List<CType.EnumConstant> names = new ArrayList<>(List.of(new CType.EnumConstant("none", 0)));
    calls.forEach(each -> names.add(new CType.EnumConstant(each.callee(), names.size())));
    return new CType.Enumeration("__farkas_call", CType.Int.OCTET, List.copyOf(names));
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

  private Optional<CppCall> callback(Registration site, String name, Place place) {
    Place inner = place.within(name, 0).usedBy(site.uses(file.uses()));
    return arguments
        .lists
        .ofCallback(site, inner)
        .map(
            it ->
                arguments.preparing(
                    callbacks.call(site, self, it, inner),
                    clang_getResultType(site.slot().type())));
  }

  private Optional<CppCall> call(AstNode method, String name, Place place) {
    Place inner = place.within(name + "_" + CppNames.identifier(method.spelling()), 0);
    return signature
        .attempt(() -> positions.all(method.cursor(), inner))
        .or(() -> signature.attempt(() -> withLiterals(method, inner)))
        .or(() -> arguments.of(method, inner))
        .map(values -> preparing.apply(method, values));
  }

  /**
   * A constant reference to a number needs no variable. A number beside a pointer may be its
   * length.
   */
  private Optional<List<CppArgument>> withLiterals(AstNode method, Place place) {
    List<CXType> types = CppTypes.parameters(method.cursor());
    if (types.stream().anyMatch(each -> each.kind() == CXType_Pointer)
        || types.stream().allMatch(each -> number(each).isEmpty())) {
      return Optional.empty();
    }
    Place inner = place.usedBy(file.uses().of(method.spelling()));
    List<CppArgument> values = new ArrayList<>();
    for (CXType each : types) {
      String name = CppNames.parameterName(method.cursor(), values.size());
      Optional<CppArgument> value =
          number(each)
              .<CppArgument>map(
                  it ->
                      new CppArgument.Value(
                          signature.value(place.prefix() + name, it),
                          CppNames.unqualified(CppTypes.referred(each))))
              .or(() -> arguments.of(each, name, inner));
      if (value.isEmpty()) {
        return Optional.empty();
      }
      values.add(value.get());
    }
    return Optional.of(values);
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
