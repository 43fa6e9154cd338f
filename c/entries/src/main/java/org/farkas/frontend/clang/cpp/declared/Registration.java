package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isStatic;
import static org.bytedeco.llvm.global.clang.clang_getCursorUSR;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.jspecify.annotations.NullMarked;

/**
 * A call that gives one of the file's functions or lambdas to a stub, to be called later.
 *
 * @param host the function that contains the call
 * @param handler the function or the lambda's operator; empty for a bound function
 * @param functions the names of the functions in which the callback's code stands
 * @param conditional whether the call stands in a branch, a loop or a lambda
 */
@NullMarked
public record Registration(
    AstNode host,
    Slot slot,
    Optional<CXCursor> handler,
    Set<String> functions,
    boolean conditional) {
  /**
   * A parameter that takes a callback.
   *
   * @param stub the function that has it
   * @param type the callback's function type
   * @param stubData the index of the stub's parameter for user data; or -1
   * @param callbackData the index of the callback's parameter that gets that data; or -1
   */
  public record Slot(CXCursor stub, int index, CXType type, int stubData, int callbackData) {
    /** The same for all calls of the stub. */
    public String key() {
      return clang_getCursorUSR(stub).getString() + " " + index;
    }

    /** The types of the callback's parameters that a test chooses. */
    public List<CXType> parameters() {
      List<CXType> all = new ArrayList<>(CppTypes.parameters(type));
      if (callbackData >= 0) {
        all.remove(callbackData);
      }
      return all;
    }
  }

  /** The class of the host, if that needs an object. */
  public Optional<CXType> owner() {
    return Optional.of(CppTypes.owner(host.cursor()))
        .filter(it -> it.kind() == CXType_Record && clang_CXXMethod_isStatic(host.cursor()) == 0);
  }

  /** What the callback does; for a lambda, that includes what its host does. */
  public MemberUses.Uses uses(MemberUses all) {
    return functions.stream().map(all::of).reduce(MemberUses.Uses::and).orElseThrow();
  }

  /** Whether a function of this name is the host, or may call it. */
  public boolean isMadeBy(String function, MemberUses all) {
    return host.spelling().equals(function) || all.of(function).callees().contains(host.spelling());
  }
}
