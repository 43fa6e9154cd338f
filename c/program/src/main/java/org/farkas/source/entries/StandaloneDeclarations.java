package org.farkas.source.entries;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.source.AbiTypes;
import org.farkas.source.CType;
import org.farkas.source.CallSequence;
import org.farkas.source.FunctionInfo;
import org.farkas.source.PreparedEntry;
import org.farkas.source.SourceModel;
import org.farkas.source.VolatileReads;
import org.jspecify.annotations.NullMarked;

/**
 * The declarations with which generated code compiles apart from the user's text. They have {@link
 * AbiTypes}, and copies of structures. A copy with another layout does not compile.
 */
@NullMarked
public final class StandaloneDeclarations {
  /** A larger structure is passed in memory, so its members do not matter for a call. */
  private static final int REGISTER_BYTES = 16;

  private final boolean usersNames;
  private int members;
  private final Map<CType.Record, String> names = new HashMap<>();
  private final StringBuilder text = new StringBuilder();

  private StandaloneDeclarations(boolean usersNames) {
    this.usersNames = usersNames;
  }

  /** For code that only passes values on, and asks for the {@linkplain #spell names} of types. */
  public StandaloneDeclarations() {
    this(false);
  }

  /** All that the prepared entries of a C file name. */
  public static String forPreparations(SourceModel source, EntryRequest request) {
    StandaloneDeclarations all = new StandaloneDeclarations(true);
    Set<String> lines = new LinkedHashSet<>();
    for (PreparedEntry entry : request.preparations().entries()) {
      Preparation.of(entry, source).ifPresent(each -> all.add(each, source, lines));
    }
    return VolatileReads.declarations(request.volatileReads(), false)
        + all.text()
        + lines.stream().map(each -> each + ";\n").collect(Collectors.joining());
  }

  private void add(Preparation preparation, SourceModel source, Set<String> lines) {
    Stream.concat(
            Stream.concat(
                    preparation.steps().stream().flatMap(step -> step.calls().stream()),
                    Stream.of(preparation.last()))
                .map(Preparation.Call::function),
            source.function(preparation.entry().precondition()).stream())
        .forEach(each -> lines.add(prototype(each, each.name())));
    source.variables().stream()
        .filter(each -> preparation.entry().variables().contains(each.irName()))
        .forEach(each -> lines.add("extern " + declaration(each.type(), each.irName())));
    for (Preparation.Handle handle : preparation.handles()) {
      handle.holder().ifPresent(holder -> spell(((CType.Pointer) holder.type()).pointee()));
    }
  }

  /** The definitions of the types that have been named. */
  public String text() {
    return text.toString();
  }

  /** The head of a function under another name. */
  public String prototype(FunctionInfo function, String name) {
    CType.Function type = function.type();
    List<String> parameters =
        (type.prototyped() ? type.parameters() : CallSequence.parameterTypes(function))
            .stream().map(this::spell).toList();
    return "%s %s(%s%s)"
        .formatted(
            spell(type.result()),
            name,
            parameters.isEmpty() ? "void" : String.join(", ", parameters),
            type.variadic() && type.prototyped() ? ", ..." : "");
  }

  /** The name of a parameter's or result's type. */
  public String spell(CType type) {
    if (!(type instanceof CType.Record record)) {
      return AbiTypes.spell(type).orElseThrow();
    }
    String name = names.get(record);
    if (name == null) {
      name =
          usersNames
                  && record.spelling().matches("(struct |union )?\\w+")
                  && !names.containsValue(record.spelling())
              ? record.spelling()
              : "__farkas_record" + names.size();
      names.put(record, name);
      List<String> facts =
          new ArrayList<>(List.of("sizeof(%s) == %d".formatted(name, record.sizeBytes())));
      String body = body(record, name, 0, facts);
      text.append(
          name.contains(" ") ? name + body : "typedef " + keyword(record) + body + " " + name);
      text.append(";\n_Static_assert(%s, \"\");\n".formatted(String.join(" && ", facts)));
    }
    return name;
  }

  private static String keyword(CType.Record record) {
    return record.union() ? "union" : "struct";
  }

  /** The members of a record that lies at an offset in a named one. */
  private String body(CType.Record record, String owner, long startBytes, List<String> facts) {
    if (!usersNames && record.sizeBytes() > REGISTER_BYTES) {
      return " { %s; }".formatted(bytes(record, "bytes"));
    }
    StringBuilder body = new StringBuilder(" {");
    for (CType.Field field : record.fields()) {
      String name =
          usersNames || field.name().isEmpty() ? field.name() : "__farkas_member_" + members++;
      long offsetBytes = startBytes + field.offsetBits() / Byte.SIZE;
      if (field.bitField()) {
        body.append(" %s : %d;".formatted(declaration(field.type(), name), field.bitWidth()));
      } else if (name.isEmpty() && field.type() instanceof CType.Record inner) {
        body.append(" %s%s;".formatted(keyword(inner), body(inner, owner, offsetBytes, facts)));
      } else {
        body.append(" %s;".formatted(declaration(field.type(), name)));
        facts.add("__builtin_offsetof(%s, %s) == %d".formatted(owner, name, offsetBytes));
      }
    }
    boolean packed =
        record.fields().stream().anyMatch(each -> each.type().alignBytes() > record.alignBytes());
    return body
        + " } __attribute__((%saligned(%d)))"
            .formatted(packed ? "packed, " : "", record.alignBytes());
  }

  private String declaration(CType type, String name) {
    return switch (type) {
      case CType.Array array ->
          declaration(array.element(), "%s[%d]".formatted(name, Math.max(0, array.count())));
      case CType.Opaque opaque when usersNames -> bytes(opaque, name);
      default -> spell(type) + " " + name;
    };
  }

  private static String bytes(CType type, String name) {
    return "char %s[%d] __attribute__((aligned(%d)))"
        .formatted(name, type.sizeBytes(), type.alignBytes());
  }
}
