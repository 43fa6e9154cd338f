package org.farkas.testcase.calls;

import java.util.List;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * The calls that a test makes one after the other, each with its repetitions, in any encoding. A
 * change gives another list.
 */
@NullMarked
public interface CallList {
  /** The inputs that make these calls. */
  InputVector inputs();

  int size();

  /** How often the call at a position is made: at least once. */
  int count(int position);

  /** The ways to make the call at a position so many times, the plainest first. */
  List<CallList> repeating(int position, int count);

  /** The list without the positions of a range; the later ones move up. */
  CallList without(int from, int to);

  /** The ways to turn the call at a position into repetitions of an earlier one. */
  List<CallList> joining(int position);
}
