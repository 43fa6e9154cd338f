package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_ConversionFunction;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXType_Void;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isConst;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isStatic;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getResultType;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.cpp.declared.ClassSource;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.Registration;
import org.farkas.frontend.clang.driver.BuildSettings;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.jspecify.annotations.NullMarked;

/** Chooses the parameters, calls and results of the {@link CppEntry} of one function. */
@NullMarked
public final class EntryPlan {
  public static final String UNNAMED_CLASS = "its class is private or unnamed";

  private final CppFile file;
  private final CXCursor function;
  private final Optional<Registration> callback;
  private final EntrySignature signature;
  private final ArgumentPlan arguments;
  private final ArgumentPlan.Place unit;
  private String obstacle = "";

  /**
   * Starts the plan.
   *
   * @param callback present if the unit is not called directly, but through this registration
   */
  public EntryPlan(CppFile file, CXCursor function, Optional<Registration> callback) {
    this.callback = callback;
    this.file = file;
    this.function = function;
    this.signature = new EntrySignature(file.declarations().definitions().size());
    this.arguments =
        new ArgumentPlan(
            file, signature, callback.isPresent() ? "callback" : Cursors.name(function));
    this.unit =
        ArgumentPlan.Place.ofUnit(
            callback
                .map(it -> it.uses(file.uses()))
                .orElseGet(() -> file.uses().of(arguments.unit)));
  }

  public EntrySignature signature() {
    return signature;
  }

  /** Why tests cannot call the function, once {@link #plan} has failed. */
  public String obstacle() {
    return obstacle;
  }

  public Optional<CppEntry> plan(List<String> exceptions) {
    CXType result =
        callback.map(it -> clang_getResultType(it.slot().type())).orElse(CppTypes.result(function));
    return call()
        .map(
            call ->
                new CppEntry(
                    call,
                    call.form() == CppCall.Form.VALUE
                        ? List.of()
                        : new ResultViews(file, signature, "result").of(result),
                    signature.earlier(),
                    exceptions,
                    Set.of(),
                    Set.copyOf(signature.idle()),
                    Set.copyOf(signature.procedures()),
                    file.observers()
                        .effects(
                            result,
                            callback.isEmpty() && clang_CXXMethod_isConst(function) != 0,
                            unit.uses())));
  }

  private Optional<CppCall> call() {
    if (callback.isPresent()) {
      return new CallbackPlan(file, signature, arguments)
          .unit(callback.get(), unit)
          .or(() -> refused("tests cannot register this callback, or build its arguments"));
    }
    if (CppNames.of(CppTypes.result(function)).contains("(lambda")) {
      return refused("it returns a lambda, which only its callers run");
    }
    CXCursor scope = clang_getCursorSemanticParent(function);
    if (!CppNames.isClass(scope.kind()) || clang_CXXMethod_isStatic(function) != 0) {
      String name = CppNames.callee(function);
      String callee = name.equals("::main") ? "::" + BuildSettings.RENAMED_MAIN : name;
      return own(unit)
          .flatMap(
              own ->
                  CppNames.isPublic(function)
                      ? Optional.of(arguments.call(CppCall.Form.FUNCTION, callee, function, own))
                      : hidden(own));
    }
    CXType owner = CppTypes.of(scope);
    if (!file.classes().isUsers(owner)) {
      return source(function, file)
          .flatMap(this::ofUnnamedClass)
          .or(() -> obstacle.isEmpty() ? refused(UNNAMED_CLASS) : Optional.empty());
    }
    ObjectPlan objects = arguments.objects();
    if (function.kind() == CXCursor_Constructor) {
      return own(unit.keeping())
          .flatMap(
              own ->
                  objects
                      .constructed(owner, function, own)
                      .or(() -> refused("its class has no public destructor")))
          .map(arguments::value);
    }
    Optional<CppArgument> receiver =
        file.types().read(owner).isPresent()
            ? Optional.of(plainReceiver(owner))
            : objects.receiver(owner, unit);
    if (receiver.isEmpty()) {
      return refused(
          "its class has no public destructor, or no public constructor or static factory with"
              + " supported parameters");
    }
    if (function.kind() == CXCursor_Destructor) {
      return receiver.map(arguments::value);
    }
    return own(unit)
        .flatMap(
            own ->
                CppNames.isPublic(function)
                    ? Optional.of(objects.method(owner, function, receiver.get(), own))
                    : hidden(Stream.concat(receiver.stream(), own.stream()).toList()));
  }

  /** Where tests get the object of a public method whose class they cannot name. */
  public static Optional<ClassSource> source(CXCursor method, CppFile file) {
    boolean callable =
        (method.kind() == CXCursor_CXXMethod || method.kind() == CXCursor_ConversionFunction)
            && CppNames.isPublic(method)
            && clang_CXXMethod_isStatic(method) == 0;
    return callable
        ? ClassSource.of(CppTypes.owner(method), file.classes(), file.types())
        : Optional.empty();
  }

  private Optional<CppCall> ofUnnamedClass(ClassSource source) {
    Optional<CppArgument.Instance> object = arguments.objects().receiver(source, unit);
    boolean overloaded = file.declarations().overloaded(function);
    boolean constant = overloaded && clang_CXXMethod_isConst(function) != 0;
    return object
        .flatMap(_ -> own(unit))
        .map(
            own ->
                new CppCall(
                    signature.id(),
                    CppCall.Form.METHOD,
                    CppNames.member(function),
                    Stream.concat(object.stream(), own.stream()).toList(),
                    overloaded,
                    constant ? "const " + source.spelling() : ""));
  }

  private Optional<CppCall> hidden(List<CppArgument> values) {
    return new HiddenMembers(file, signature, arguments)
        .call(function, values)
        .or(() -> refused("a type of its parameters or result is private"));
  }

  private CppArgument plainReceiver(CXType owner) {
    boolean constant = clang_CXXMethod_isConst(function) != 0;
    CType.Pointer self = file.types().pointerTo(owner);
    return new CppArgument.Reference(
        signature.array("self", new CType.Pointer(self.pointee(), constant, self.sizeBytes()), 1),
        CppNames.of(owner) + (constant ? " const" : ""));
  }

  /** The arguments for the function's own parameters. */
  private Optional<List<CppArgument>> own(ArgumentPlan.Place place) {
    CXType result = CppTypes.result(function);
    boolean mayRefer = result.kind() != CXType_Void && file.types().number(result).isEmpty();
    List<CppArgument> own = arguments.lists.ofUnit(function, mayRefer ? place.keeping() : place);
    return arguments
        .lists
        .sufficient(function, own)
        .or(
            () ->
                refused(
                    CppTypes.parameters(function).stream()
                        .skip(own.size())
                        .map(
                            it ->
                                "parameters of type '%s' are not supported"
                                    .formatted(CppNames.of(it)))
                        .findFirst()
                        .orElse("it has only variable arguments")));
  }

  private <T> Optional<T> refused(String reason) {
    obstacle = reason;
    return Optional.empty();
  }
}
