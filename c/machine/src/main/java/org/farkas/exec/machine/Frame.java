package org.farkas.exec.machine;

import org.farkas.exec.memory.RegisterPages;
import org.farkas.ir.CodePoint;

/**
 * A function's activation: its registers (and constants behind them) and where it stands. A large
 * frame of a waiting state is <em>paged</em>: it cannot run, and has only {@link RegisterPages}.
 */
final class Frame {
  /** Frames with more slots are paged when their state is copied. */
  private static final int MOST_SLOTS_UNPAGED = 256;

  final Code code;

  /** Null in a paged frame, as are the references. */
  final long[] bits;

  final Object[] references;

  /** The state that may change it; null in a paged frame. */
  Object owner;

  /** The registers when it was last paged; null if it never was. */
  private RegisterPages pages;

  /** The next operation; in a waiting frame the one after the call. */
  int position;

  /** What a call of a variadic function passed beyond its parameters; null for other functions. */
  VariableArguments.Values variableArguments;

  /** Stack objects from this mark on belong to this frame and its callees. */
  final int stackMark;

  Frame(Code code, int stackMark, Object owner) {
    this.code = code;
    this.bits = code.templateBits().clone();
    this.references = code.templateReferences().clone();
    this.stackMark = stackMark;
    this.owner = owner;
  }

  private Frame(Frame source, long[] bits, Object[] references, Object owner) {
    this.code = source.code;
    this.bits = bits;
    this.references = references;
    this.pages = source.pages;
    this.position = source.position;
    this.variableArguments = source.variableArguments;
    this.stackMark = source.stackMark;
    this.owner = owner;
  }

  Frame ownedBy(Object newOwner) {
    if (!isPaged()) {
      return new Frame(this, bits.clone(), references.clone(), newOwner);
    }
    Frame frame =
        new Frame(this, code.templateBits().clone(), code.templateReferences().clone(), newOwner);
    pages.copyTo(frame.bits, frame.references);
    return frame;
  }

  boolean isLarge() {
    return code.templateBits().length > MOST_SLOTS_UNPAGED;
  }

  boolean isPaged() {
    return bits == null;
  }

  /** A paged copy of a frame that is not paged. */
  Frame paged() {
    RegisterPages before = pages == null ? RegisterPages.empty(code.slots().count()) : pages;
    pages = before.updated(bits, references);
    return new Frame(this, null, null, null);
  }

  /** The bits of a register, whether the frame is paged or not. */
  long bits(int slot) {
    return isPaged() ? pages.bits(slot) : bits[slot];
  }

  /** The reference of a register, whether the frame is paged or not. */
  Object reference(int slot) {
    return isPaged() ? pages.reference(slot) : references[slot];
  }

  /** Whether it stands at the same place with the same registers, whether they are live or not. */
  boolean sameAs(Frame other) {
    if (position != other.position
        || code != other.code
        || stackMark != other.stackMark
        || variableArguments != other.variableArguments) {
      return false;
    }
    for (int i = 0; i < code.slots().count(); i++) {
      if (bits(i) != other.bits(i) || reference(i) != other.reference(i)) {
        return false;
      }
    }
    return true;
  }

  CodePoint codePoint() {
    return code.codePoint(position);
  }
}
