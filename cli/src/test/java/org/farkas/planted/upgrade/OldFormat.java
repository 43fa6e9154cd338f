package org.farkas.planted.upgrade;

/** A conversion of older folders. */
public final class OldFormat {}
