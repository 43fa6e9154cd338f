/**
 * Which memory an access may touch, known from the code alone: calls are told apart by their call
 * stacks ({@link org.farkas.cfg.regions.CallTree}), and each pointer is traced back to the object
 * it was derived from ({@link org.farkas.cfg.regions.MemoryRegions}). Proofs over flat memory and
 * their checker both rest on this.
 */
package org.farkas.cfg.regions;
