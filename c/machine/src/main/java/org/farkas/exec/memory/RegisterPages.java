package org.farkas.exec.memory;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An immutable copy of a frame's registers. It shares unchanged pages with the copy before it, so a
 * waiting state costs what its path has changed, and not the size of its function.
 */
@NullMarked
public final class RegisterPages {
  private static final int PAGE_SLOTS = 64;
  private static final Page ZEROS = new Page(new long[PAGE_SLOTS], new Object[PAGE_SLOTS]);

  private final int slots;
  private final Page[] pages;

  private static final class Page {
    private final long[] bits;
    private final @Nullable Object[] references;

    Page(long[] bits, @Nullable Object[] references) {
      this.bits = bits;
      this.references = references;
    }

    @SuppressWarnings("ReferenceEquality") // terms and objects are compared by identity
    boolean matches(long[] allBits, @Nullable Object[] allReferences, int from, int to) {
      for (int slot = from; slot < to; slot++) {
        if (references[slot - from] != allReferences[slot]) {
          return false;
        }
      }
      return Arrays.equals(bits, 0, to - from, allBits, from, to);
    }
  }

  private RegisterPages(int slots, Page[] pages) {
    this.slots = slots;
    this.pages = pages;
  }

  /** The registers of a frame that has not run yet. */
  public static RegisterPages empty(int slots) {
    Page[] pages = new Page[Math.ceilDiv(slots, PAGE_SLOTS)];
    Arrays.fill(pages, ZEROS);
    return new RegisterPages(slots, pages);
  }

  /** A copy of the present registers of the same frame. */
  public RegisterPages updated(long[] bits, @Nullable Object[] references) {
    RegisterPages next = this;
    for (int page = 0; page < pages.length; page++) {
      int from = page * PAGE_SLOTS;
      int to = Math.min(slots, from + PAGE_SLOTS);
      if (!pages[page].matches(bits, references, from, to)) {
        next = next == this ? new RegisterPages(slots, pages.clone()) : next;
        next.pages[page] =
            new Page(Arrays.copyOfRange(bits, from, to), Arrays.copyOfRange(references, from, to));
      }
    }
    return next;
  }

  /** Writes the registers into a frame in which all are zero. */
  public void copyTo(long[] bits, @Nullable Object[] references) {
    for (int page = 0; page < pages.length; page++) {
      Page own = pages[page];
      if (own != ZEROS) {
        System.arraycopy(own.bits, 0, bits, page * PAGE_SLOTS, own.bits.length);
        System.arraycopy(own.references, 0, references, page * PAGE_SLOTS, own.bits.length);
      }
    }
  }

  public long bits(int slot) {
    return pages[slot / PAGE_SLOTS].bits[slot % PAGE_SLOTS];
  }

  public @Nullable Object reference(int slot) {
    return pages[slot / PAGE_SLOTS].references[slot % PAGE_SLOTS];
  }
}
