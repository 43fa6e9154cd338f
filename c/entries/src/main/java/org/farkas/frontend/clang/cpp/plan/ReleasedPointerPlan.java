package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXType_Pointer;

import java.util.List;
import java.util.Optional;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.MemberUses;
import org.farkas.frontend.clang.cpp.plan.ArgumentPlan.Place;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Passing;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppArgument.Use;
import org.farkas.source.CppCall;
import org.jspecify.annotations.NullMarked;

/**
 * Plans an object from {@code new}, for a pointer that the callee may keep and the file deletes.
 */
@NullMarked
record ReleasedPointerPlan(CppFile file, ObjectPlan objects) {
  /** Empty for all other types. */
  Optional<CppArgument> of(CXType pointer, String name, Place place) {
    CXType type = CppTypes.target(pointer);
    if (pointer.kind() != CXType_Pointer
        || !file.classes().isUsers(type)
        || !file.classes().isDestructible(type, false)
        || !place.uses().callees().contains(MemberUses.keeping(type))
        || file.classes().publicHierarchy(type).stream()
            .noneMatch(file.stubs().context().seen()::deletes)) {
      return Optional.empty();
    }
    String owner = "%s<%s>".formatted(file.stubs().uniquePointer(), CppNames.unqualified(type));
    return owned(pointer, owner, name, place)
        .map(it -> CppArgument.Composed.of("", CppArgument.RELEASED, List.of(it)));
  }

  /** The object for a raw pointer, in a smart pointer of this type that the test will release. */
  private Optional<CppArgument> owned(CXType pointer, String owner, String name, Place place) {
    return objects
        .argument(pointer, name, "std::unique_ptr", place)
        .map(Instance.class::cast)
        .filter(it -> !it.recipes().isEmpty())
        .filter(it -> it.recipes().stream().allMatch(ReleasedPointerPlan::canBeOwned))
        .map(
            it ->
                new Instance(
                    it.id(),
                    it.name(),
                    it.type(),
                    new Passing(owner + " &", Use.OBJECT, owner, it.passing().nullable()),
                    it.selector(),
                    it.recipes(),
                    -1,
                    it.beyond().isEmpty()
                        ? ObjectPlan.OVERLAPPING.formatted(it.type())
                        : it.beyond(),
                    List.of()));
  }

  private static boolean canBeOwned(Recipe recipe) {
    return recipe.construction().choices().stream()
        .allMatch(call -> call.form().yields() == CppCall.Yield.OBJECT);
  }
}
