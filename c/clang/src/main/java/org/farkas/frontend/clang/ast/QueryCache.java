package org.farkas.frontend.clang.ast;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.bytedeco.javacpp.Pointer;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers the answers to one query about types or declarations. Each call of libclang allocates,
 * and the plans of a file ask the same millions of times.
 *
 * @param <T> the answer, which must hold no cursor or type, because those end with their scope
 */
@NullMarked
public final class QueryCache<T> {
  /** In a {@code CXType} and a {@code CXCursor}, the place of the pointer to clang's node. */
  private static final int NODE_OFFSET = 8;

  private static final MemorySegment MEMORY = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);
  private static final ScopedValue<Map<QueryCache<?>, Map<Long, Object>>> ANSWERS =
      ScopedValue.newInstance();

  /** Answers are kept only during such a reading, which must not close a translation unit. */
  public static <R> R during(Supplier<R> reading) {
    return ScopedValue.where(ANSWERS, new HashMap<>()).call(reading::get);
  }

  public T of(CXType type, Supplier<T> query) {
    return ofNode(type, query);
  }

  public T of(CXCursor declaration, Supplier<T> query) {
    return ofNode(declaration, query);
  }

  @SuppressWarnings("unchecked") // only this method fills the map of this query
  private T ofNode(Pointer handle, Supplier<T> query) {
    if (!ANSWERS.isBound()) {
      return query.get();
    }
    Map<Long, Object> answers = ANSWERS.get().computeIfAbsent(this, _ -> new HashMap<>());
    Long node = MEMORY.get(ValueLayout.JAVA_LONG, handle.address() + NODE_OFFSET);
    T answer = (T) answers.get(node);
    if (answer == null) {
      answer = query.get(); // may ask about other nodes
      answers.put(node, answer);
    }
    return answer;
  }
}
