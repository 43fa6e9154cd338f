package org.farkas.frontend.clang.cpp.stubs;

import static org.bytedeco.llvm.global.clang.CXType_Void;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getArgument;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getCursorUSR;
import static org.bytedeco.llvm.global.clang.clang_getResultType;
import static org.bytedeco.llvm.global.clang.clang_getUnqualifiedType;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.Registration;
import org.farkas.frontend.clang.cpp.declared.RegistrationFinder;
import org.farkas.source.cpp.CppDoubles;
import org.jspecify.annotations.NullMarked;

/** Lets stubs keep the callbacks that they receive, and defines the functions that call these. */
@NullMarked
public final class ReceivedCallbacks {
  private final StubPlan plan;
  private final List<Registration> registrations;

  /** By the key of a slot, the function that calls its callback. */
  private final Map<String, String> invokers = new HashMap<>();

  /**
   * What a stub does with callbacks before it follows its plan.
   *
   * @param needs the declarations that the statements name
   */
  record Prologue(String statements, Set<String> needs) {}

  ReceivedCallbacks(StubPlan plan, List<Registration> registrations) {
    this.plan = plan;
    this.registrations = registrations;
  }

  public List<Registration> all() {
    return registrations;
  }

  /** The registrations that one class, or the free functions, make in the same slot. */
  public List<Registration> alike(Registration one) {
    return registrations.stream()
        .filter(each -> each.slot().key().equals(one.slot().key()))
        .filter(each -> each.owner().map(CppNames::of).equals(one.owner().map(CppNames::of)))
        .toList();
  }

  /** Whether its invoker takes the number of a registration; otherwise it calls the last one. */
  public boolean isNumbered(Registration.Slot slot) {
    return registrations.stream()
        .anyMatch(each -> each.slot().key().equals(slot.key()) && alike(each).size() > 1);
  }

  /** A stub that cancels a registration forgets all callbacks of the slots that it matches. */
  Prologue prologue(StubShape stub) {
    Set<String> statements = new LinkedHashSet<>();
    Set<String> needs = new HashSet<>();
    for (Registration each :
        stub.declaration().isPresent() ? registrations : List.<Registration>of()) {
      Registration.Slot slot = each.slot();
      CXCursor own = stub.declaration().orElseThrow().cursor();
      if (isSame(own, slot.stub())) {
        statements.add(
            "farkas_keep(%s_target{a%d%s}); "
                .formatted(
                    invoker(slot),
                    slot.index(),
                    slot.stubData() < 0 ? "" : ", a" + slot.stubData()));
      } else if (RegistrationFinder.cancels(stub.simpleName(), Cursors.name(slot.stub()))
          && isSame(
              clang_getCursorSemanticParent(own), clang_getCursorSemanticParent(slot.stub()))) {
        statements.add("farkas_cancel<%s_target>(); ".formatted(invoker(slot)));
      } else {
        continue;
      }
      needs.addAll(List.of(invoker(slot), CppDoubles.CALLBACKS));
    }
    return new Prologue(String.join("", statements), needs);
  }

  /** Whether the stub of a method keeps or cancels callbacks, which a mock would not do. */
  boolean concerns(AstNode method) {
    return !prologue(StubShape.of("", method)).statements().isEmpty();
  }

  private static boolean isSame(CXCursor one, CXCursor other) {
    return clang_getCursorUSR(one).getString().equals(clang_getCursorUSR(other).getString());
  }

  /** The name of the function that calls the callback of a slot. Without one, it does nothing. */
  public String invoker(Registration.Slot slot) {
    return invokers.computeIfAbsent(slot.key(), _ -> declare(slot));
  }

  private String declare(Registration.Slot slot) {
    String parameter = Cursors.name(clang_Cursor_getArgument(slot.stub(), slot.index()));
    String name =
        plan.fresh(
            CppNames.identifier(
                "invoke_%s_%s"
                    .formatted(
                        Cursors.name(slot.stub()),
                        parameter.length() > 1 ? parameter : "callback")));
    List<String> declared = new ArrayList<>(isNumbered(slot) ? List.of("int number") : List.of());
    List<String> passed = new ArrayList<>();
    for (CXType each : slot.parameters()) {
      String value = "a" + passed.size();
      declared.add(CppTypes.declarable(each) + value);
      passed.add(CppTypes.forwarded(each, value));
    }
    if (slot.callbackData() >= 0) {
      passed.add(slot.callbackData(), "target->data");
    }
    CXType kept = CppTypes.referred(CppTypes.parameters(slot.stub()).get(slot.index()));
    CXType result = clang_getResultType(slot.type());
    plan.declarations()
        .put(
            name,
            """
            // Calls the callback that %2$s has received.
            struct %1$s_target { %3$sfunction;%4$s };
            inline %5$s%1$s(%6$s) {
              auto *target = farkas_kept<%1$s_target>(%7$s);
              if (!target || !target->function) return%8$s;
              return target->function(%9$s);
            }
            """
                .formatted(
                    name,
                    CppNames.qualified(slot.stub()),
                    CppTypes.declarable(clang_getUnqualifiedType(kept)),
                    slot.stubData() < 0
                        ? ""
                        : " %sdata;"
                            .formatted(
                                CppTypes.declarable(
                                    CppTypes.parameters(slot.stub()).get(slot.stubData()))),
                    CppTypes.declarable(result),
                    String.join(", ", declared),
                    isNumbered(slot) ? "number" : "",
                    result.kind() == CXType_Void ? "" : " {}",
                    String.join(", ", passed)));
    return name;
  }
}
