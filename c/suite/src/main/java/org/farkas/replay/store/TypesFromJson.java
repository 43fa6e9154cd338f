package org.farkas.replay.store;

import static org.farkas.base.json.JsonMembers.constant;
import static org.farkas.base.json.JsonMembers.flag;
import static org.farkas.base.json.JsonMembers.index;
import static org.farkas.base.json.JsonMembers.list;
import static org.farkas.base.json.JsonMembers.longNumber;
import static org.farkas.base.json.JsonMembers.member;
import static org.farkas.base.json.JsonMembers.string;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.farkas.base.json.JsonMembers.Damaged;
import org.farkas.source.CType;

/**
 * Makes the types of a table; see {@link TypesToJson}. Types may contain themselves, but only by
 * way of a struct or union, so these get their members after everything else.
 */
final class TypesFromJson {
  private final List<JsonNode> table;
  private final CType[] types;
  private final boolean[] underWay;
  private final Deque<Runnable> unfinishedRecords = new ArrayDeque<>();

  TypesFromJson(List<JsonNode> table) {
    this.table = table;
    this.types = new CType[table.size()];
    this.underWay = new boolean[table.size()];
  }

  /** The type whose number is a member of the node. */
  CType type(JsonNode node, String member) {
    CType type = shallow(node, member);
    while (!unfinishedRecords.isEmpty()) {
      unfinishedRecords.poll().run();
    }
    return type;
  }

  private CType shallow(JsonNode node, String member) {
    int number = index(node, member);
    if (number < 0 || number >= types.length) {
      throw new Damaged("there is no type " + number);
    }
    if (types[number] == null) {
      if (underWay[number]) {
        throw new Damaged("type " + number + " contains itself");
      }
      underWay[number] = true;
      types[number] = read(table.get(number));
    }
    return types[number];
  }

  private CType read(JsonNode node) {
    String kind = string(node, "kind");
    return switch (kind) {
      case "void" -> new CType.Void();
      case "integer" -> integer(node);
      case "enumeration" -> enumeration(node);
      case "floating" ->
          new CType.Floating(
              string(node, "spelling"),
              index(node, "valueBits"),
              longNumber(node, "sizeBytes"),
              index(node, "alignBytes"));
      case "pointer" ->
          new CType.Pointer(
              shallow(node, "pointee"), flag(node, "pointeeConst"), longNumber(node, "sizeBytes"));
      case "array" -> new CType.Array(shallow(node, "element"), longNumber(node, "count"));
      case "function" -> function(node);
      case "opaque" ->
          new CType.Opaque(
              string(node, "spelling"),
              longNumber(node, "sizeBytes"),
              index(node, "alignBytes"),
              string(node, "why"));
      case "struct", "union" -> record(node, kind.equals("union"));
      default -> throw new Damaged("there is no kind of type '" + kind + "'");
    };
  }

  private CType.Int integer(JsonNode node) {
    return new CType.Int(
        string(node, "spelling"),
        index(node, "widthBits"),
        flag(node, "signed"),
        constant(node, "is", CType.IntKind.class),
        index(node, "alignBytes"));
  }

  private CType enumeration(JsonNode node) {
    if (!(shallow(node, "underlying") instanceof CType.Int underlying)) {
      throw new Damaged("an enumeration's type is not an integer");
    }
    List<CType.EnumConstant> constants = new ArrayList<>();
    JsonNode values = member(node, "constants");
    values.forEachEntry(
        (name, _) -> constants.add(new CType.EnumConstant(name, longNumber(values, name))));
    return new CType.Enumeration(string(node, "spelling"), underlying, constants);
  }

  private CType function(JsonNode node) {
    List<CType> parameters = list(node, "parameters", number -> shallow(wrap(number), "type"));
    return new CType.Function(
        shallow(node, "result"), parameters, flag(node, "variadic"), flag(node, "prototyped"));
  }

  private static JsonNode wrap(JsonNode number) {
    return JsonNodeFactory.instance.objectNode().set("type", number);
  }

  private CType record(JsonNode node, boolean union) {
    CType.Record record = new CType.Record(string(node, "spelling"), union);
    if (node.has("fields")) {
      unfinishedRecords.add(() -> complete(record, node));
    }
    return record;
  }

  private void complete(CType.Record record, JsonNode node) {
    List<CType.Field> fields =
        list(
            node,
            "fields",
            field ->
                new CType.Field(
                    string(field, "name"),
                    shallow(field, "type"),
                    longNumber(field, "offsetBits"),
                    index(field, "bitWidth")));
    record.complete(longNumber(node, "sizeBytes"), index(node, "alignBytes"), fields);
  }
}
