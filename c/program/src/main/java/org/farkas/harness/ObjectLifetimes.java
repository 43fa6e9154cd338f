package org.farkas.harness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.farkas.harness.script.Action;
import org.farkas.harness.script.Operand;
import org.farkas.harness.script.Passing;
import org.farkas.harness.script.Thunk;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppCall;
import org.jspecify.annotations.NullMarked;

/** Writes the construction and destruction of the objects of one entry. */
@NullMarked
final class ObjectLifetimes {
  private final ScriptFrame frame;
  private final CallExpressions expressions;

  /** By the id of an instance, the storage that it may use. */
  private final Map<Integer, List<Storage>> storage = new HashMap<>();

  /** The place of one object. */
  record Storage(String name, Thunk destructor) {}

  ObjectLifetimes(ScriptFrame frame, CallExpressions expressions) {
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
  private void observe(Instance object, String type, Operand.Slot slot) {
    if (object.passing().use() != CppArgument.Use.MOVED && frame.harness.observers.isPresent()) {
      Supplier<String> hook =
          () ->
              frame.hook(
                  it -> it.object(type, frame.number(frame.id(object.id())), frame.pointer(slot)));
      frame.add(new Action.Observe(frame.thunk(FileHarness.Kind.THUNK, hook, Optional.empty())));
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
    frame.reserve(type, name);
    String body = "using __farkas_type = " + type + "; ((__farkas_type *)__fc0)->~__farkas_type();";
    String destructor = frame.define(FileHarness.Kind.THUNK, "void, (void *__fc0) noexcept", body);
    Storage reserved = new Storage(name, new Thunk(destructor, List.of(Passing.ADDRESS), false));
    storage.computeIfAbsent(object.id(), _ -> new ArrayList<>()).add(reserved);
    return reserved;
  }

  /** Makes the call that gives an instance its object. */
  void construct(Instance object, Recipe recipe, CppCall call, Optional<Storage> own) {
    String type = recipe.type();
    CppCall.Yield yields = call.form().yields();
    Supplier<String> result = () -> expressions.text(call);
    Supplier<String> created = () -> type + call.initialiser(expressions.values(call));
    Operand.Slot self = expressions.selfSlot(object.id());
    boolean owned = !object.passing().owner().isEmpty();
    if (owned && yields != CppCall.Yield.OWNER) {
      keep(self, type, () -> "new " + created.get());
      frame.call(
          () ->
              expressions.owner(object)
                  + ".reset("
                  + CallExpressions.typed(type, frame.pointer(self))
                  + ");");
      return;
    }
    switch (yields) {
      case OBJECT -> frame.add(new Action.Copy(place(own.orElseThrow(), created), self));
      case REFERENCE -> keep(self, type, () -> "__builtin_addressof(" + result.get() + ")");
      case POINTER -> keep(self, type, result);
      case OWNER ->
          keep(
              self,
              type,
              owned
                  ? () -> "(" + expressions.owner(object) + " = " + result.get() + ").get()"
                  : hold(object, call));
    }
    if (yields == CppCall.Yield.POINTER || yields == CppCall.Yield.OWNER) {
      frame.bound(self, 0, "an object from a call that returns null");
    }
    if (!owned) {
      observe(object, type, self);
    }
  }

  /** Keeps the smart pointer that a call returns, and gives the expression for its object. */
  private Supplier<String> hold(Instance object, CppCall call) {
    String type = "decltype(" + expressions.text(call) + ")";
    Storage holder = reserve(object, type, "owner_" + call.id());
    place(holder, () -> "auto(" + expressions.text(call) + ")");
    return () -> CallExpressions.at(type, frame.pointer(built(holder))) + ".get()";
  }

  /** Keeps the address that a pointer has after its conversion to a class. */
  void keep(Operand.Slot slot, String type, Supplier<String> pointer) {
    frame.assign(slot, () -> CallExpressions.typed(type, pointer.get()));
  }

  /** Builds an object in its storage, and gives the slot with its address. */
  private Operand.Slot place(Storage place, Supplier<String> created) {
    frame.assign(
        built(place), () -> "::new ((void *)" + frame.storage(place.name()) + ") " + created.get());
    return built(place);
  }

  private Operand.Slot built(Storage place) {
    return frame.slot("built " + place.name());
  }

  /** Destroys the objects that were built for an argument, each before those that it needs. */
  void destroy(CppArgument argument) {
    for (Instance object : argument.instances().toList().reversed()) {
      for (Storage each : storage.getOrDefault(object.id(), List.of()).reversed()) {
        Action call = new Action.Call(each.destructor(), List.of(built(each)), Optional.empty());
        frame.add(
            new Action.Choose(
                built(each), List.of(new Action.Case(List.of(0), List.of())), List.of(call)));
      }
    }
  }
}
