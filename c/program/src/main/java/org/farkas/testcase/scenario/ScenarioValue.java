package org.farkas.testcase.scenario;

import java.util.SequencedMap;
import java.util.SortedMap;

/** A value in a {@link Scenario}. Members and elements that are not listed are zero. */
public sealed interface ScenarioValue {
  /** A number in decimal, the name of an enumerator, or an address in hexadecimal. */
  record Scalar(String text) implements ScenarioValue {}

  /** An array of characters that holds printable text and then zeros. */
  record Text(String text, long length) implements ScenarioValue {}

  /** An array of bytes, or a value that has no exact text, without the zeros at its end. */
  record Bytes(String hexadecimal, long length) implements ScenarioValue {}

  record Elements(SortedMap<Long, ScenarioValue> elements, long length) implements ScenarioValue {}

  /** A structure, or a union with every member that shares the bytes. */
  record Members(SequencedMap<String, ScenarioValue> members) implements ScenarioValue {}

  record Null() implements ScenarioValue {}

  /**
   * A pointer to one of the scenario's objects, or to a variable.
   *
   * @param path the place in it, such as {@code [2].next}; {@code +N} adds bytes
   * @param type of the object's elements; empty if that is what the pointer declares
   */
  record Address(String name, boolean variable, String path, String type)
      implements ScenarioValue {}

  /** The address of a function or a stub. */
  record Callback(String function) implements ScenarioValue {}

  /**
   * The result of an earlier operation.
   *
   * @param address whether its address is passed
   */
  record Made(String name, boolean address) implements ScenarioValue {}

  /** The number of the repetition of its operation, from 0. */
  record Counter() implements ScenarioValue {}

  /**
   * A value of a C++ library type.
   *
   * @param form its expression, in which {@code $n} stands for a part
   */
  record Composed(String form, SortedMap<Long, ScenarioValue> parts) implements ScenarioValue {}
}
