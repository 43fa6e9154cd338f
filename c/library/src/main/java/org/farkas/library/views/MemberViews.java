package org.farkas.library.views;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.exec.library.LengthNames;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.PoolType;
import org.farkas.library.api.PoolTypes;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** Reads from the declarations which members of the structures a caller can see. */
@NullMarked
public final class MemberViews {
  private static final int MAX_PARTS = 20;
  private static final int MAX_SLOTS = 16;
  private static final int MAX_CHARS = 512;

  /** Of a state with so few members, a caller may read one that counts its elements. */
  private static final int FEW_MEMBERS = 6;

  private static final Pattern COUNT = Pattern.compile("(?i)len|length|size|count");
  private static final Pattern VALID = Pattern.compile("(?i)(is_?)?(ok|valid|success|found)");
  private static final Pattern END = Pattern.compile("(?i).*(end|after_?last|limit)");

  /** Such a member or getter leads back to an object that the view has come from. */
  static final Pattern BACKWARDS =
      Pattern.compile("(?i).*(parent|prev|owner|last|tail|back|context|ctx|document|allocator).*");

  /** What it shows changes with a harmless refactoring. */
  static final Pattern BOOKKEEPING =
      Pattern.compile(
          "(?i).*(capacity|alloc|refc|refs|use_count|hash|max_size|bucket|memory|mem_|sizeof).*");

  final Views views;
  private final LibraryApi api;
  private final Set<String> usedMembers;
  private final Function<String, Set<String>> membersOfFunction;
  private final Map<Object, Integer> known = new HashMap<>();

  /** For each view of a type of the interface, the members that only a trial can admit. */
  final Map<Integer, List<ViewPart>> doubtful = new HashMap<>();

  /**
   * Gives each type the members that are safe to read.
   *
   * @param usedMembers those that the project's tests and examples name
   * @param membersOfFunction those that the code of a function names
   */
  public MemberViews(
      LibraryApi api, Set<String> usedMembers, Function<String, Set<String>> membersOfFunction) {
    this.api = api;
    this.usedMembers = usedMembers;
    this.membersOfFunction = membersOfFunction;
    this.views = new Views(api);
    List<Views.View> ofTypes = List.copyOf(views.all());
    ofTypes.forEach(it -> known.put(key(it.type()), views.ofType(it.poolType())));
    for (Views.View view : ofTypes) {
      PoolType type = api.types().get(view.poolType());
      List<ViewPart> parts = partsOf(view.type(), it -> isVisible(type, it), "");
      parts.stream().filter(MemberViews::isSafe).forEach(view.parts()::add);
      doubtful.put(
          views.ofType(view.poolType()), parts.stream().filter(it -> !isSafe(it)).toList());
    }
    for (int i = 0; i < api.operations().size(); i++) {
      if (api.operations().get(i).result().declared() instanceof CType.Record) {
        views.setResult(i, ofResult(api.operations().get(i), Form.NONE));
      }
    }
  }

  public Views views() {
    return views;
  }

  private static Object key(CType.Record type) {
    return type.spelling().isEmpty() ? type : type.spelling();
  }

  private static boolean isSafe(ViewPart part) {
    return part.singles()
        .allMatch(it -> it.form().view() == Form.NONE && it.form().kind() != Form.Kind.ITEM);
  }

  private boolean isVisible(PoolType type, CType.Field member) {
    if (!type.isState() || type.cpp().isPresent()) {
      return true;
    }
    String name = member.name().replaceFirst("\\..*", "");
    boolean isSmall = ((CType.Record) type.type()).fields().size() <= FEW_MEMBERS;
    return type.fields().stream().anyMatch(it -> it.name().equals(member.name()))
        || (isSmall && COUNT.matcher(name).matches())
        || (!type.hasGetter() && usedMembers.contains(name));
  }

  /**
   * The view of the structure that a function returns. Of a union in it, it shows the one member
   * that the function names.
   *
   * @param release frees that member if it is a pointer; may be {@link Form#NONE}
   */
  int ofResult(ApiOperation operation, int release) {
    CType.Record type = (CType.Record) operation.result().declared();
    Set<String> named = membersOfFunction.apply(operation.name());
    List<CType.Field> written =
        unionsOf(type)
            .flatMap(it -> alternatives(it).stream())
            .filter(it -> named.contains(simple(it)))
            .toList();
    String variant = written.size() == 1 ? written.getFirst().name() : "";
    List<Object> key = List.of(key(type), variant, release);
    if (!known.containsKey(key)) {
      PoolType pooled = api.types().get(operation.result().type());
      List<ViewPart> parts = new ArrayList<>(partsOf(type, it -> isVisible(pooled, it), variant));
      parts.removeIf(it -> !isSafe(it) && !it.label().equals(variant));
      parts.replaceAll(
          it ->
              it.label().equals(variant) && it.isSingle()
                  ? ViewPart.ofMember(
                          it.kind(), it.member().orElseThrow(), it.form().releasedBy(release))
                      .labelled(simple(it.member().orElseThrow()))
                  : it);
      known.put(
          key,
          views.add(
              new Views.View(type, operation.result().type(), true, variant, guarded(parts))));
    }
    return known.getOrDefault(key, Form.NONE);
  }

  /** Beside a flag that tells whether a result is valid, its value means nothing without it. */
  private static List<ViewPart> guarded(List<ViewPart> parts) {
    Optional<ViewPart> flag =
        parts.stream()
            .filter(
                it -> it.form().kind() == Form.Kind.NUMBER && VALID.matcher(it.label()).matches())
            .findFirst();
    if (flag.isEmpty() || parts.size() != 2) {
      return parts;
    }
    ViewPart value = parts.get(1 - parts.indexOf(flag.get()));
    return new ArrayList<>(
        List.of(flag.get(), ViewPart.around(ViewPart.Kind.IF, 0, List.of(flag.get(), value))));
  }

  /** Whether the member of a union that a view shows is a pointer which a caller could free. */
  boolean mayOwn(int view) {
    return views.get(view).parts().stream()
        .flatMap(ViewPart::singles)
        .flatMap(it -> it.member().stream())
        .anyMatch(
            it ->
                it.name().equals(views.get(view).variant())
                    && it.type() instanceof CType.Pointer each
                    && !each.pointeeConst());
  }

  private static String simple(CType.Field member) {
    return member.name().replaceFirst(".*\\.", "");
  }

  private static CType.Field within(CType.Field outer, CType.Field inner) {
    String dot = outer.name().isEmpty() || inner.name().isEmpty() ? "" : ".";
    return new CType.Field(
        outer.name() + dot + inner.name(),
        inner.type(),
        outer.offsetBits() + inner.offsetBits(),
        inner.bitWidth());
  }

  /** The members of a member, with their paths. A union stays whole. */
  private static Stream<CType.Field> flattened(CType.Field member) {
    return member.type() instanceof CType.Record it && !it.union()
        ? it.fields().stream()
            .filter(each -> !PoolTypes.isPrivate(each))
            .flatMap(each -> flattened(within(member, each)))
        : Stream.of(member);
  }

  private static Stream<CType.Field> unionsOf(CType.Record type) {
    return flattened(new CType.Field("", type, 0, -1))
        .filter(it -> it.type() instanceof CType.Record);
  }

  private static List<CType.Field> alternatives(CType.Field union) {
    return ((CType.Record) union.type()).fields().stream().map(it -> within(union, it)).toList();
  }

  private List<ViewPart> partsOf(
      CType.Record type, Predicate<CType.Field> isWanted, String variant) {
    return partsOf(new CType.Field("", type, 0, -1), isWanted, variant);
  }

  private List<ViewPart> partsOf(
      CType.Field whole, Predicate<CType.Field> isWanted, String variant) {
    List<CType.Field> members = flattened(whole).toList();
    List<ViewPart> parts = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      CType.Field each = members.get(i);
      if (!isWanted.test(each) || each.bitField() || BOOKKEEPING.matcher(each.name()).matches()) {
        continue;
      }
      if (each.type() instanceof CType.Record) {
        parts.addAll(ofUnion(each, members, variant));
      } else if (parts.isEmpty() || !parts.getLast().form().other().equals(Optional.of(each))) {
        partOf(members, i).ifPresent(parts::add);
      }
    }
    return parts.stream().limit(MAX_PARTS).toList();
  }

  /** Without a known member, an enumerator whose name ends like a member selects that one. */
  private List<ViewPart> ofUnion(CType.Field union, List<CType.Field> siblings, String variant) {
    List<ViewPart> parts = new ArrayList<>();
    for (CType.Field each : alternatives(union)) {
      if (each.name().equals(variant)) {
        return partsOf(each, _ -> true, "");
      }
      for (CType.Field tag : siblings) {
        if (tag.type() instanceof CType.Enumeration type && !tag.bitField() && variant.isEmpty()) {
          type.constants().stream()
              .filter(
                  it ->
                      it.name()
                          .toLowerCase(Locale.ROOT)
                          .endsWith("_" + simple(each).toLowerCase(Locale.ROOT)))
              .findFirst()
              .ifPresent(it -> parts.add(selected(tag, it, partsOf(each, _ -> true, ""))));
        }
      }
    }
    parts.removeIf(it -> it.parts().size() == 1);
    return parts;
  }

  private static ViewPart selected(
      CType.Field tag, CType.EnumConstant value, List<ViewPart> parts) {
    return ViewPart.around(
            ViewPart.Kind.EQUALS,
            value.value(),
            Stream.concat(Stream.of(number(tag)), parts.stream()).toList())
        .labelled(value.name());
  }

  private static ViewPart number(CType.Field member) {
    return ViewPart.ofMember(ViewPart.Kind.MEMBER, member, Form.ofNumber(member.type(), List.of()));
  }

  private Optional<ViewPart> partOf(List<CType.Field> members, int index) {
    CType.Field member = members.get(index);
    Function<Form, ViewPart> single = it -> ViewPart.ofMember(ViewPart.Kind.MEMBER, member, it);
    if (member.type() instanceof CType.Array array) {
      if (array.element().isByte()) {
        // A last member with one element often stands for a longer array.

        return Optional.of(single.apply(Form.of(Form.Kind.CHARS, array)))
            .filter(_ -> array.count() > (index + 1 < members.size() ? 0 : 1))
            .filter(_ -> array.count() <= MAX_CHARS);
      }
      return formOf(array.element())
          .filter(
              _ -> array.element().isNumber() && array.count() > 0 && array.count() <= MAX_SLOTS)
          .map(
              it ->
                  ViewPart.around(
                      ViewPart.Kind.FIXED,
                      array.count(),
                      List.of(ViewPart.ofMember(ViewPart.Kind.SLOT, member, it))));
    }
    if (member.type() instanceof CType.Pointer pointer) {
      Optional<CType.Field> length = lengthOf(members, index);
      Optional<CType.Field> next = members.stream().skip(index + 1L).findFirst();
      if (pointer.pointee().isByte() && length.isPresent()) {
        return Optional.of(single.apply(Form.of(Form.Kind.BYTES, pointer).with(length.get())));
      } else if (pointer.pointee().isByte()
          && next.filter(it -> it.type().equals(pointer) && END.matcher(it.name()).matches())
              .isPresent()) {
        return Optional.of(
            single.apply(Form.of(Form.Kind.RANGE, pointer).with(next.orElseThrow())));
      } else if (length.isPresent()
          && !member.name().endsWith("next")
          && pointer.pointee().sizeBytes() > 0) {
        return formOf(pointer.pointee())
            .map(
                it ->
                    List.of(
                        number(length.get()), ViewPart.ofMember(ViewPart.Kind.ELEMENT, member, it)))
            .map(it -> ViewPart.around(ViewPart.Kind.COUNTED, 0, it));
      } else if (BACKWARDS.matcher(member.name()).matches()) {
        return Optional.empty();
      } else if (PoolTypes.isPlainNumber(pointer.pointee()) && !pointer.pointee().isByte()) {
        ViewPart isSet =
            ViewPart.ofMember(ViewPart.Kind.MEMBER, member, Form.of(Form.Kind.NUMBER, pointer));
        ViewPart first =
            ViewPart.ofMember(
                ViewPart.Kind.ELEMENT, member, Form.ofNumber(pointer.pointee(), List.of()));
        return Optional.of(
            ViewPart.around(ViewPart.Kind.IF, 0, List.of(isSet, first.labelled(member.name()))));
      }
    }
    return formOf(member.type()).map(single);
  }

  /** The member after a pointer, or else the one before it, if it counts its elements. */
  private static Optional<CType.Field> lengthOf(List<CType.Field> members, int index) {
    return IntStream.of(index + 1, index - 1)
        .filter(i -> i >= 0 && i < members.size())
        .filter(i -> i > index || i == 0 || !(members.get(i - 1).type() instanceof CType.Pointer))
        .mapToObj(members::get)
        .filter(it -> it.type().isInteger() && !it.bitField() && LengthNames.isLength(simple(it)))
        .filter(it -> !BOOKKEEPING.matcher(it.name()).matches())
        .findFirst();
  }

  private Optional<Form> formOf(CType type) {
    return Optional.ofNullable(
        switch (type) {
          case CType.Pointer it when it.pointee().isChar() -> Form.of(Form.Kind.TEXT, it);
          case CType.Pointer it when it.pointee() instanceof CType.Void ->
              Form.of(Form.Kind.ITEM, it);
          case CType.Pointer it
              when it.pointee() instanceof CType.Record to && !to.spelling().isEmpty() ->
              Form.ofObject(it, viewOf(to), false);
          case CType.Record it when !it.spelling().isEmpty() -> Form.inline(it, viewOf(it));
          default -> PoolTypes.isPlainNumber(type) ? Form.ofNumber(type, List.of()) : null;
        });
  }

  /** A structure that no function names is seen only through members. */
  private int viewOf(CType.Record type) {
    if (!known.containsKey(key(type))) {
      Views.View view = new Views.View(type, Form.NONE, false, "", new ArrayList<>());
      known.put(key(type), views.add(view));
      view.parts().addAll(partsOf(type, _ -> true, ""));
    }
    return known.getOrDefault(key(type), Form.NONE);
  }
}
