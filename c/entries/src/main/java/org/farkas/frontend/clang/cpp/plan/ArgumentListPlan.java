package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isStatic;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isVariadic;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalCursor;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.farkas.frontend.clang.cpp.declared.CppNames.parameterName;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.cpp.declared.ContextPointers;
import org.farkas.frontend.clang.cpp.declared.CppDeclarations;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.Registration;
import org.farkas.frontend.clang.cpp.plan.ArgumentPlan.Place;
import org.farkas.source.CppArgument;
import org.jspecify.annotations.NullMarked;

/** Chooses the arguments of one call. Two parameters may describe one array or range. */
@NullMarked
record ArgumentListPlan(
    CppFile file,
    EntrySignature signature,
    ArgumentPlan arguments,
    BufferPlan buffers,
    ContainerPlan containers) {
  /** The arguments of a call that builds an object. An unsupported one may keep its default. */
  Optional<List<CppArgument>> of(AstNode function, Place outer) {
    Place place = outer.usedBy(file.uses().of(function.spelling()));
    CXCursor cursor = function.cursor();
    List<CXType> types = CppTypes.parameters(cursor);
    return signature.attempt(
        () -> {
          List<CppArgument> all =
              supported(
                  types.size(),
                  i -> buffers.pair(cursor, i, place).or(() -> range(cursor, i, place)),
                  i -> arguments.of(types.get(i), parameterName(cursor, i), place));
          return Optional.of(all)
              .filter(_ -> all.size() == types.size() || hasDefault(cursor, all.size()));
        });
  }

  /**
   * The arguments of the unit, up to the first that is not supported. Its pointers and lengths are
   * inputs as in C. A method may store a start and an end, which hides that they belong together.
   */
  List<CppArgument> ofUnit(CXCursor function, Place place) {
    List<CXType> types = CppTypes.parameters(function);
    CXCursor scope = clang_getCursorSemanticParent(function);
    boolean method = CppNames.isClass(scope.kind()) && clang_CXXMethod_isStatic(function) == 0;
    return supported(
        types.size(),
        i ->
            position(function, i)
                .map(List::of)
                .or(() -> range(function, i, place))
                .or(() -> method ? buffers.range(function, i, place) : Optional.empty()),
        i ->
            position(function, i)
                .or(() -> signature.attempt(() -> context(function, i, place)))
                .or(() -> arguments.of(types.get(i), parameterName(function, i), place)));
  }

  /** The arguments of a callback, without its user data. */
  Optional<List<CppArgument>> ofCallback(Registration site, Place place) {
    List<CXType> types = site.slot().parameters();
    int data = site.slot().callbackData();
    IntUnaryOperator declared = i -> data >= 0 && i >= data ? i + 1 : i;
    return signature.attempt(
        () ->
            Optional.of(
                    supported(
                        types.size(),
                        i ->
                            site.handler()
                                .filter(_ -> i + 1 != data)
                                .flatMap(it -> buffers.pair(it, declared.applyAsInt(i), place)),
                        i ->
                            arguments.of(
                                types.get(i),
                                site.handler()
                                    .map(it -> parameterName(it, declared.applyAsInt(i)))
                                    .orElse("argument" + (i + 1)),
                                place)))
                .filter(all -> all.size() == types.size()));
  }

  /** An object for a {@code void *} that the function casts to its class. */
  private Optional<CppArgument> context(CXCursor function, int index, Place place) {
    String name = parameterName(function, index);
    String declared = CppNames.unqualified(CppTypes.parameters(function).get(index));
    List<String> forms = new ArrayList<>();
    if (place.uses().tested().contains("void")) {
      forms.add("static_cast<%s>(nullptr)".formatted(declared));
    }
    return ContextPointers.typeOf(arguments.node(function), index, file.classes())
        .flatMap(
            type -> {
              boolean constant = CTypeReader.constant(CppTypes.target(type));
              forms.add(
                  (constant
                          ? "const_cast<%s>(static_cast<const void *>($0))"
                          : "static_cast<%s>($0)")
                      .formatted(declared));
              return arguments.of(type, name, place);
            })
        .map(
            it ->
                arguments.composed(
                    declared, name + "_form", List.of(it), forms, "a pointer to another type"));
  }

  private Optional<CppArgument> position(CXCursor function, int index) {
    return arguments.objects().positions().flatMap(each -> each.of(function, index, ""));
  }

  /**
   * The unit's arguments if they suffice for a call. Variable arguments and those that keep their
   * defaults are a bound.
   */
  Optional<List<CppArgument>> sufficient(CXCursor function, List<CppArgument> own) {
    boolean all = own.size() == CppTypes.parameters(function).size();
    if (all && clang_Cursor_isVariadic(function) == 0) {
      return Optional.of(own);
    }
    if (own.isEmpty() || !(all || hasDefault(function, own.size()))) {
      return Optional.empty();
    }
    // Tests compare the objects that are arguments themselves, so another one carries the bound.
    int carrier =
        IntStream.range(0, own.size())
            .filter(i -> !(own.get(i) instanceof CppArgument.Instance))
            .findFirst()
            .orElse(0);
    List<CppArgument> bounded = new ArrayList<>(own);
    bounded.set(
        carrier,
        arguments.composed(
            "",
            "more_arguments",
            List.of(own.get(carrier)),
            List.of("$0"),
            "a call with more than %d argument%s"
                .formatted(own.size(), own.size() > 1 ? "s" : "")));
    return Optional.of(bounded);
  }

  private List<CppArgument> supported(
      int count,
      IntFunction<Optional<List<CppArgument>>> pair,
      IntFunction<Optional<CppArgument>> single) {
    List<CppArgument> all = new ArrayList<>();
    while (all.size() < count) {
      int index = all.size();
      Optional<List<CppArgument>> next =
          index + 1 == count ? Optional.empty() : signature.attempt(() -> pair.apply(index));
      if (!all.addAll(next.orElseGet(() -> single.apply(index).stream().toList()))) {
        break;
      }
    }
    return all;
  }

  private Optional<List<CppArgument>> range(CXCursor function, int index, Place place) {
    List<CXType> types = CppTypes.parameters(function);
    return containers.range(
        types.get(index), types.get(index + 1), parameterName(function, index), place);
  }

  /** Only the first declaration of a function, or of its template, shows the defaults. */
  private boolean hasDefault(CXCursor function, int index) {
    return Stream.of(function, clang_getCanonicalCursor(function))
        .flatMap(
            each ->
                CppDeclarations.parameters(arguments.node(each).written()).stream()
                    .skip(index)
                    .limit(1))
        .anyMatch(CppDeclarations::hasDefault);
  }
}
