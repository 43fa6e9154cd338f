package org.farkas.testcase;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.source.CType;
import org.farkas.source.PointeeGuesses;
import org.farkas.source.PointeeTypes;
import org.jspecify.annotations.NullMarked;

/**
 * An element or a member of an input object, at any depth.
 *
 * @param offset from the start of the object, in bytes
 * @param path as a reader would write it
 * @param member the innermost member that is this part or contains it
 * @param used whether the unit names every member that is this part or contains it
 * @param highestIndex the greatest subscript in its path; 0 if there is none
 */
@NullMarked
public record ObjectPart(
    CType type,
    long offset,
    String path,
    Optional<Member> member,
    boolean used,
    long highestIndex) {
  /** A member of a structure or union as the program declares it. */
  public record Member(CType.Record owner, String name) {
    /** The types that the program casts this member to. */
    public List<PointeeTypes.Container> casts(PointeeGuesses guesses) {
      return guesses.of(PointeeGuesses.member(owner, name));
    }
  }

  /** One element of an object. */
  public static ObjectPart element(String name, InputObject.Contents contents, long index) {
    String path = contents.count() == 1 ? name : ScalarCell.elementName(name, index);
    CType type = contents.element();
    return new ObjectPart(type, index * type.sizeBytes(), path, Optional.empty(), true, index);
  }

  /** A member of this part, which is a structure or union. */
  ObjectPart member(CType.Field field, UsedMembers members) {
    return new ObjectPart(
        field.type(),
        offset + field.offsetBits() / Byte.SIZE,
        ScalarCell.memberName(path, field.name()),
        Optional.of(new Member(((CType.Record) type).declared(), field.name())),
        used && members.has(field),
        highestIndex);
  }

  /** Its pointers, and its unions that hold pointers, in the order of their declarations. */
  public List<ObjectPart> pointers(UsedMembers members, int limit) {
    List<ObjectPart> found = new ArrayList<>();
    collect(members, limit, found);
    return found;
  }

  private void collect(UsedMembers members, int limit, List<ObjectPart> found) {
    if (found.size() >= limit || !type.containsPointer()) {
      return;
    }
    if (type instanceof CType.Array(CType element, long count)) {
      for (long i = 0; i < count && found.size() < limit; i++) {
        long at = offset + i * element.sizeBytes();
        new ObjectPart(element, at, path + "[" + i + "]", member, used, Math.max(highestIndex, i))
            .collect(members, limit, found);
      }
    } else if (type instanceof CType.Record record && !record.union()) {
      record.fields().forEach(field -> member(field, members).collect(members, limit, found));
    } else {
      found.add(this);
    }
  }
}
