package org.farkas.frontend.clang.lowering;

import static org.farkas.frontend.clang.lowering.ModuleEditor.name;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.jspecify.annotations.NullMarked;

/** Numbers the types of exceptions, and matches them with handlers. */
@NullMarked
final class ExceptionTypes {
  /** {@code const char *}, the only pointer that may be thrown. */
  private static final String TEXT = "_ZTIPKc";

  /** The offset that gives a handler the thrown pointer instead of its address. */
  private static final int POINTER = -1;

  private final Map<String, Integer> numbers = new HashMap<>();
  private final Map<Integer, Subobject> thrown = new TreeMap<>();

  private final Map<String, Map<Integer, Integer>> caught = new HashMap<>();

  /** The number of a type, from 1. */
  int number(LLVMValueRef typeInfo) {
    return numbers.computeIfAbsent(name(typeInfo), _ -> numbers.size() + 1);
  }

  /** Records that a type is thrown. Returns whether its handlers are known. */
  boolean addThrown(LLVMValueRef typeInfo) {
    Subobject object = Subobject.of(typeInfo);
    thrown.put(number(typeInfo), object);
    caught.clear();
    return object.isComplete() || object.type().equals(TEXT);
  }

  /** The numbers of the thrown types that a handler catches, with the offset of what it gets. */
  Map<Integer, Integer> caughtBy(LLVMValueRef typeInfo) {
    return caught.computeIfAbsent(name(typeInfo), this::caughtBy);
  }

  private Map<Integer, Integer> caughtBy(String handler) {
    Map<Integer, Integer> offsets = new TreeMap<>();
    thrown.forEach(
        (number, object) -> {
          if (!object.type().equals(TEXT)) {
            object.base(handler).ifPresent(part -> offsets.put(number, (int) part.offsetBytes()));
          } else if (handler.matches("_ZTIPV?K[cv]")) {
            offsets.put(number, POINTER);
          }
        });
    return offsets;
  }
}
