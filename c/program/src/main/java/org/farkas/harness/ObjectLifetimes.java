package org.farkas.harness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.farkas.harness.Closure.Variable;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppCall;
import org.jspecify.annotations.NullMarked;

/** Writes the construction and destruction of the objects of one entry. */
@NullMarked
final class ObjectLifetimes {
  private final EntryFrame frame;
  private final CallExpressions expressions;

  /** By the id of an instance, the storage that it may use. */
  private final Map<Integer, List<Storage>> storage = new HashMap<>();

  /**
   * The place of one object.
   *
   * @param destructor the name of its thunk
   */
  record Storage(Variable bytes, String destructor) {}

  ObjectLifetimes(EntryFrame frame, CallExpressions expressions) {
    this.frame = frame;
    this.expressions = expressions;
  }

  /** Builds the empty smart pointer that is passed in place of an instance. */
  void buildOwner(Instance object) {
    String type = object.passing().owner();
    observe(
        object,
        type,
        place(reserve(object, type, CallExpressions.ownerName(object)), () -> type + "()"));
  }

  /**
   * Shows the variable of an instance to recordings. Tests ignore one that they have moved from.
   */
  private void observe(Instance object, String type, String address) {
    if (object.passing().use() != CppArgument.Use.MOVED) {
      frame.observe(it -> it.object(type, frame.scope().id(object.id()), address));
    }
  }

  /** The storage that the constructors of a recipe share, if they need any. */
  Optional<Storage> reserve(Instance object, Recipe recipe) {
    List<CppCall> calls = recipe.construction().choices();
    return object.passing().owner().isEmpty()
            && calls.stream().anyMatch(call -> call.form().yields() == CppCall.Yield.OBJECT)
        ? Optional.of(reserve(object, recipe.type(), object.name() + "_" + calls.getFirst().id()))
        : Optional.empty();
  }

  private Storage reserve(Instance object, String type, String name) {
    String destructor =
        frame.define(
            "thunk",
            "static void ",
            "(void *__fc0) noexcept { using __farkas_type = "
                + type
                + "; ((__farkas_type *)__fc0)->~__farkas_type(); }");
    Storage reserved = new Storage(frame.storage(type, name), destructor);
    storage.computeIfAbsent(object.id(), _ -> new ArrayList<>()).add(reserved);
    return reserved;
  }

  /** Makes the call that gives an instance its object. */
  void construct(Instance object, Recipe recipe, CppCall call, Optional<Storage> own) {
    String type = recipe.type();
    CppCall.Yield yields = call.form().yields();
    Supplier<String> result = () -> expressions.text(call);
    Supplier<String> created = () -> type + call.initialiser(expressions.values(call));
    String self = expressions.self(object.id());
    boolean owned = !object.passing().owner().isEmpty();
    if (owned && yields != CppCall.Yield.OWNER) {
      frame.line(self + " = " + address(type, () -> "new " + created.get()) + ";");
      frame.line(
          frame.thunk(
                  "void",
                  () ->
                      expressions.owner(object)
                          + ".reset("
                          + CallExpressions.typed(type, expressions.self(object.id()))
                          + ")")
              + ";");
      return;
    }
    String address =
        switch (yields) {
          case OBJECT -> place(own.orElseThrow(), created);
          case REFERENCE -> address(type, () -> "__builtin_addressof(" + result.get() + ")");
          case POINTER -> address(type, result);
          case OWNER ->
              address(
                  type,
                  owned
                      ? () -> "(" + expressions.owner(object) + " = " + result.get() + ").get()"
                      : hold(object, call));
        };
    frame.line(self + " = " + address + ";");
    if (yields == CppCall.Yield.POINTER || yields == CppCall.Yield.OWNER) {
      frame.bound("!" + self, "an object from a call that returns null", "nullptr");
    }
    if (!owned) {
      observe(object, type, self);
    }
  }

  /** Keeps the smart pointer that a call returns, and gives the expression for its object. */
  private Supplier<String> hold(Instance object, CppCall call) {
    String type = frame.declaredType(() -> expressions.text(call));
    Storage holder = reserve(object, type, "owner_" + call.id());
    place(holder, () -> "auto(" + expressions.text(call) + ")");
    return () -> CallExpressions.at(type, built(holder)) + ".get()";
  }

  /** The address that a pointer has after its conversion to a class. */
  String address(String type, Supplier<String> pointer) {
    return frame.thunk("void *", () -> CallExpressions.typed(type, pointer.get()));
  }

  /** Builds an object in its storage, and gives its address. */
  private String place(Storage place, Supplier<String> created) {
    String address = built(place);
    frame.line(
        address
            + " = "
            + frame.thunk(
                "void *",
                () -> "::new ((void *)" + frame.scope().use(place.bytes()) + ") " + created.get())
            + ";");
    return address;
  }

  private String built(Storage place) {
    return frame.pointer("__farkas_built_" + place.bytes().name());
  }

  /** Destroys the objects that were built for an argument, each before those that it needs. */
  void destroy(CppArgument argument) {
    for (Instance object : argument.instances().toList().reversed()) {
      for (Storage each : storage.getOrDefault(object.id(), List.of()).reversed()) {
        frame.line("if (" + built(each) + ") " + each.destructor() + "(" + built(each) + ");");
      }
    }
  }
}
