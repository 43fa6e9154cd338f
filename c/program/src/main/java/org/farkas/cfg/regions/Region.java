package org.farkas.cfg.regions;

/**
 * The memory that an access through some pointer stays in, as long as it is defined (C11 6.5.6p8).
 *
 * <p>Predicates may speak of addresses outside a region, too. So that this is harmless, think of
 * each region as a view of its own on all addresses: a write changes the views of the regions that
 * {@linkplain MemoryRegions#mayOverlap may overlap} its own, and a view agrees with real memory
 * wherever the program may read through it. Two views need not agree with each other.
 */
public sealed interface Region {
  Region INPUTS = new Inputs();
  Region ANYWHERE = new Anywhere();

  /** An object that exists once in an activation; the register holds its address. */
  record Local(Activation activation, int register) implements Region {}

  /** A variable with static storage duration. */
  record Variable(String name) implements Region {}

  /** What the unit's parameters may point into: all that existed before it was called. */
  record Inputs() implements Region {}

  /** All memory but locals whose address stays with the code that can be seen to use it. */
  record Anywhere() implements Region {}

  /**
   * The inputs of one type within another region.
   *
   * @param type by its number, see {@link InputTypes}
   */
  record Typed(Region within, int type) implements Region {}
}
