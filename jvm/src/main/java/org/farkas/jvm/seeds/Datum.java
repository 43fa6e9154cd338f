package org.farkas.jvm.seeds;

import java.util.List;
import java.util.stream.IntStream;
import org.farkas.jvm.agent.Messages;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/** A value that the code of a test computes, in terms that do not need the test's classes. */
@NullMarked
public sealed interface Datum {
  static Datum unknown() {
    return new Unknown();
  }

  /** A mock, an object of a test class, or anything else that must be made in another manner. */
  record Unknown() implements Datum {}

  /** A string, a boxed primitive or null. Primitive types narrower than int are integers. */
  record Constant(@Nullable Object value) implements Datum {}

  /** The class with this binary name. */
  record ClassLiteral(String name) implements Datum {}

  /** An array or a collection; the keys and values of a map alternate. */
  record Elements(List<Datum> items) implements Datum {}

  /** The result of the call with this position in the test. */
  record Result(int call) implements Datum {}

  /**
   * The use of a constructor, method or field outside the test classes.
   *
   * @param owner a binary name
   * @param arguments with the receiver first
   */
  record Call(
      Messages.Kind kind,
      String owner,
      String name,
      String descriptor,
      boolean hasReceiver,
      List<Datum> arguments) {
    /** The class that a constructor or method gives; empty for a field. */
    public String result() {
      return switch (kind) {
        case CONSTRUCTOR -> owner;
        case METHOD -> Type.getReturnType(descriptor).getClassName();
        default -> "";
      };
    }
  }

  /** The positions of the calls whose results it holds. */
  default IntStream calls() {
    return switch (this) {
      case Result result -> IntStream.of(result.call());
      case Elements elements -> elements.items().stream().flatMapToInt(Datum::calls);
      case Unknown _, Constant _, ClassLiteral _ -> IntStream.empty();
    };
  }
}
