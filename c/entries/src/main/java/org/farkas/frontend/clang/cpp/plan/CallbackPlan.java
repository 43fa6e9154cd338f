package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isStatic;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.cpp.declared.CppDeclarations;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.Registration;
import org.farkas.frontend.clang.cpp.plan.ArgumentPlan.Place;
import org.farkas.frontend.clang.cpp.stubs.ReceivedCallbacks;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppArgument.Step;
import org.farkas.source.CppCall;
import org.jspecify.annotations.NullMarked;

/** Plans the calls of the callbacks that stubs have received. */
@NullMarked
record CallbackPlan(CppFile file, EntrySignature signature, ArgumentPlan arguments) {
  /** The real function may call the callback at any time, so such an entry gives no proofs. */
  private static final String BEYOND = "a call of the callback in a state that no test builds";

  /** The registrations that the methods of a class and of its bases make. */
  List<Registration> of(CXType type) {
    return file.stubs().received().all().stream()
        .filter(
            each ->
                each.owner()
                    .map(CppNames::unqualified)
                    .filter(
                        owner ->
                            file.classes().hierarchy(type).stream()
                                .map(CppNames::unqualified)
                                .anyMatch(owner::equals))
                    .isPresent())
        .toList();
  }

  /** The public methods that make a registration, with its host first. */
  Stream<AstNode> registrars(CXType type, Registration site) {
    return registrars(file.classes().methods(type).stream(), site);
  }

  private Stream<AstNode> registrars(Stream<AstNode> functions, Registration site) {
    return functions
        .filter(each -> site.isMadeBy(each.spelling(), file.uses()))
        .sorted(
            Comparator.comparing(
                (AstNode each) -> !each.spelling().equals(site.host().spelling())));
  }

  /** The call of a callback as a unit, after the calls that register it. */
  Optional<CppCall> unit(Registration site, Place place) {
    Optional<CppArgument> object =
        site.owner().isPresent()
            ? object(site.owner().get(), site, place)
            : withoutObject(site, place);
    return object.flatMap(
        it -> arguments.lists.ofCallback(site, place).map(values -> call(site, it, values, place)));
  }

  private Optional<CppArgument> object(CXType type, Registration site, Place place) {
    if (!file.classes().isUsers(type)
        || !(arguments
                .objects()
                .receiver(type, place.usedBy(file.uses().of(site.host().spelling())))
                .orElse(null)
            instanceof Instance object)) {
      return Optional.empty();
    }
    Recipe recipe = object.recipes().getFirst();
    List<Step> steps = new ArrayList<>(recipe.preparation());
    List<Step> building = steps.stream().filter(it -> !it.isEarlier()).toList();
    if (!site.isMadeBy(Cursors.name(clang_getTypeDeclaration(type)), file.uses())
        && building.stream()
            .flatMap(step -> step.choices().stream())
            .noneMatch(call -> site.isMadeBy(call.callee(), file.uses()))) {
      CppArgument self = new CppArgument.Self(object.id());
      Optional<Step> step =
          registering(
              registrars(type, site),
              place,
              (method, values) -> arguments.objects().method(type, method, self, values));
      if (step.isEmpty()) {
        return Optional.empty();
      }
      steps.add(building.size(), step.get());
    }
    return Optional.of(
        ObjectPlan.inVariable(
            object.id(),
            object.name(),
            object.type(),
            object.selector() < 0 ? signature.selector(object.name()) : object.selector(),
            new Recipe(recipe.type(), recipe.fake(), recipe.construction(), steps),
            BEYOND,
            object.views()));
  }

  private Optional<CppArgument> withoutObject(Registration site, Place place) {
    Stream<AstNode> functions =
        file.declarations().definitions().stream()
            .filter(
                each ->
                    each.kind() == CXCursor_FunctionDecl
                        || clang_CXXMethod_isStatic(each.cursor()) != 0)
            .filter(
                each ->
                    CppNames.isPublic(each.cursor()) && !CppDeclarations.symbol(each).isEmpty());
    String type = CppCall.NO_OBJECT;
    Step construction =
        new Step(-1, List.of(signature.call(CppCall.Form.CONSTRUCTOR, type, List.of())));
    return registering(
            registrars(functions, site),
            place,
            (function, values) ->
                arguments.call(CppCall.Form.FUNCTION, CppNames.callee(function), function, values))
        .map(
            step ->
                ObjectPlan.inVariable(
                    signature.id(),
                    "state",
                    type,
                    signature.selector("state"),
                    new Recipe(type, false, construction, List.of(step)),
                    BEYOND,
                    List.of()));
  }

  /** The call of the first function whose arguments tests can build. */
  private Optional<Step> registering(
      Stream<AstNode> functions,
      Place place,
      BiFunction<CXCursor, List<CppArgument>, CppCall> caller) {
    for (AstNode each : functions.toList()) {
      Optional<CppCall> call =
          arguments
              .of(each, place.within("register", 0))
              .map(values -> caller.apply(each.cursor(), values));
      if (call.isPresent()) {
        return Optional.of(
            new Step(-1, List.of(arguments.preparing(call.get(), CppTypes.result(each.cursor())))));
      }
    }
    return Optional.empty();
  }

  /**
   * The call of a callback.
   *
   * @param object has registered it
   */
  CppCall call(Registration site, CppArgument object, List<CppArgument> values, Place place) {
    ReceivedCallbacks received = file.stubs().received();
    List<CppArgument> all = new ArrayList<>(List.of(object));
    if (received.isNumbered(site.slot())) {
      all.add(number(site, received.alike(site), place));
    }
    all.addAll(values);
    return signature.call(CppCall.Form.CALLBACK, received.invoker(site.slot()), all);
  }

  /** The number is known if one function always makes all registrations; else it is an input. */
  private CppArgument number(Registration site, List<Registration> alike, Place place) {
    List<Registration> ofHost =
        alike.stream().filter(each -> each.host().equals(site.host())).toList();
    boolean known = ofHost.equals(alike) && alike.stream().noneMatch(Registration::conditional);
    List<String> forms =
        IntStream.range(0, known ? 1 : alike.size())
            .mapToObj(i -> "/*number=*/" + (ofHost.indexOf(site) + i) % alike.size())
            .toList();
    return arguments.composed("int", place.prefix() + "registration", List.of(), forms, "");
  }
}
