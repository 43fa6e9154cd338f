package org.farkas.source.cpp;

import org.jspecify.annotations.NullMarked;

/**
 * A version of the rules that plan the entries and stubs of a C++ file. Stored inputs are
 * parameters of those entries, so a released edition never changes.
 */
@NullMarked
public enum Edition {
  /** The rules of commit 4939df9d. They only run, check or convert what that version stored. */
  FIRST,
  /** The rules of commit c591462f. A file keeps them as long as it has a suite of that version. */
  SECOND,
  THIRD;

  public static final Edition CURRENT = THIRD;

  /** A rule that earlier editions lack. */
  public enum Feature {
    /** Instances of templates are units, and their members have the substituted types. */
    TEMPLATE_INSTANCES(SECOND),
    /**
     * Installed libraries are system headers, whose classes are inputs and whose functions get
     * stubs.
     */
    SYSTEM_LIBRARIES(SECOND),
    /** Inputs and results of further library types, such as maps, variants and Eigen matrices. */
    LIBRARY_VALUES(SECOND),
    /** Unnamed enumerations are inputs, and objects of private classes come from public methods. */
    UNNAMED_TYPES(SECOND),
    /** Memory at a fixed address is an input. */
    DEVICE_REGISTERS(SECOND),
    /** Two parameters may describe one array or range. */
    PAIRED_ARGUMENTS(SECOND),
    /**
     * Objects for {@code void *}, for pointers to pointers, and for pointers that the callee
     * deletes.
     */
    POINTER_ARGUMENTS(SECOND),
    /** A call of the unit may omit variable arguments, and those that have defaults. */
    OMITTED_ARGUMENTS(SECOND),
    /** Shared pointers and simple objects are passed as copies instead of being moved. */
    COPIED_ARGUMENTS(SECOND),
    /** A method gets iterators from its own container. */
    POSITIONS(SECOND),
    /**
     * Objects also come from subclasses, {@code new}, smart pointers and functions outside the
     * class.
     */
    INDIRECT_CONSTRUCTION(SECOND),
    /** A {@link CallHistory} prepares an object, instead of at most two calls. */
    CALL_HISTORIES(SECOND),
    /** Setters give an object the pointers that its constructors do not get. */
    SETTERS(SECOND),
    /** Members of unions and of unnamed structures are assigned in a fixed order. */
    UNION_MEMBERS(SECOND),
    /**
     * Entries call methods that are not public, and read a member instead of calling its getter.
     */
    HIDDEN_MEMBERS(SECOND),
    /** Stubs and the variables of other files have objects that are built from planned values. */
    OBJECT_STUBS(SECOND),
    /** An entry and the names of its fakes do not depend on which other entries are planned. */
    INDEPENDENT_ENTRIES(SECOND),
    /** Stored inputs can run as they are. Others first become scenarios. */
    REWRITABLE_TESTS(SECOND),
    /** The hash in a certificate covers no {@linkplain UnhashedText appended text}. */
    SOURCE_HASH(SECOND),
    /** A verdict's assumptions omit the functions that no call of its unit can reach. */
    NARROW_ASSUMPTIONS(SECOND),
    /** A class may have a function type among its template arguments. */
    SIGNATURE_TEMPLATES(THIRD),
    /** Tests call the callbacks that stubs have received. */
    RECEIVED_CALLBACKS(THIRD),
    /** By default, the files of value classes are {@linkplain IncludedSource included}. */
    VALUE_CLASSES(THIRD);

    private final Edition since;

    Feature(Edition since) {
      this.since = since;
    }
  }

  /** Its name in stored results. */
  String number() {
    return switch (this) {
      case FIRST -> "1";
      case SECOND -> "2";
      case THIRD -> "3";
    };
  }

  public boolean has(Feature feature) {
    return compareTo(feature.since) >= 0;
  }
}
