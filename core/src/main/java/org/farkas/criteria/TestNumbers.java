package org.farkas.criteria;

import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A sorted set that only its ledger changes. A ledger may hold millions of such numbers. */
@NullMarked
@SuppressWarnings("JdkObsolete") // verdicts hold a SortedSet, and need no navigation
final class TestNumbers extends AbstractSet<Integer> implements SortedSet<Integer> {
  private int[] numbers = new int[2];
  private int size;

  /** Adds a number that it does not have yet. */
  void insert(int number) {
    if (size == numbers.length) {
      numbers = Arrays.copyOf(numbers, 2 * size);
    }
    int at = size++;
    for (; at > 0 && numbers[at - 1] > number; at--) {
      numbers[at] = numbers[at - 1];
    }
    numbers[at] = number;
  }

  /** Removes a number that it has. */
  void delete(int number) {
    int at = Arrays.binarySearch(numbers, 0, size, number);
    System.arraycopy(numbers, at + 1, numbers, at, --size - at);
  }

  TestNumbers copy() {
    TestNumbers copy = new TestNumbers();
    copy.numbers = numbers.clone();
    copy.size = size;
    return copy;
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public boolean contains(@Nullable Object other) {
    return other instanceof Integer number && Arrays.binarySearch(numbers, 0, size, number) >= 0;
  }

  @Override
  public Iterator<Integer> iterator() {
    return new Iterator<>() {
      private int next;

      @Override
      public boolean hasNext() {
        return next < size;
      }

      @Override
      public Integer next() {
        return at(next++);
      }
    };
  }

  private int at(int index) {
    if (index < 0 || index >= size) {
      throw new NoSuchElementException();
    }
    return numbers[index];
  }

  @Override
  public Integer first() {
    return at(0);
  }

  @Override
  public Integer last() {
    return at(size - 1);
  }

  @Override
  public @Nullable Comparator<? super Integer> comparator() {
    return null;
  }

  @Override
  public SortedSet<Integer> subSet(Integer from, Integer to) {
    return new TreeSet<>(this).subSet(from, to);
  }

  @Override
  public SortedSet<Integer> headSet(Integer to) {
    return new TreeSet<>(this).headSet(to);
  }

  @Override
  public SortedSet<Integer> tailSet(Integer from) {
    return new TreeSet<>(this).tailSet(from);
  }
}
