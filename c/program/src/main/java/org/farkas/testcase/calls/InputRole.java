package org.farkas.testcase.calls;

import org.farkas.source.entries.Preparation;
import org.farkas.testcase.InputObject;
import org.jspecify.annotations.NullMarked;

/** What an input means to the entry function that gets it. */
@NullMarked
public enum InputRole {
  /** The code under test gets it. */
  VALUE,
  /** It chooses a call, or the way in which an argument is built. */
  SELECTOR,
  /** It says how often a call is made. */
  COUNT,
  /** It says how many elements of an array an argument gets. */
  LENGTH;

  /**
   * The role that an object has by its declaration. A C++ entry has further selectors and lengths,
   * which only its plan shows.
   */
  public static InputRole of(InputObject object) {
    if (object.name().startsWith(Preparation.TIMES + "$") || Repetitions.holdsTimes(object)) {

      return COUNT;
    }
    return object.name().startsWith(Preparation.CHOICE + "$") ? SELECTOR : VALUE;
  }
}
