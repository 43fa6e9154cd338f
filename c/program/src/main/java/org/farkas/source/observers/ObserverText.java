package org.farkas.source.observers;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.base.Resources;
import org.farkas.source.CppEntry;
import org.farkas.source.CppEntry.DataMember;
import org.farkas.source.CppEntry.Observer;
import org.farkas.source.CppStub;
import org.farkas.source.FunctionInfo;
import org.farkas.source.VariableInfo;
import org.jspecify.annotations.NullMarked;

/**
 * Writes the observers of one text: a thunk for each getter, and the hooks with which entries and
 * stubs show their values to a recording. The templates are in {@code observers.cpp}.
 */
@NullMarked
public final class ObserverText {
  /**
   * The symbols of all observers and hooks contain this. A program without them gets 0 from each.
   */
  public static final String SYMBOL = "__farkas_observe";

  /** Line markers give each observer a file of its own, so that an error names it. */
  public static final String MARKER = "farkas-observer/";

  /** The name in the line marker of the templates. */
  public static final String TEMPLATES = "farkas-observers";

  /** Follows the last call of a test that has no result to observe. */
  public static final String AFTER = "__farkas_observe_after();";

  /** Stands in the handler of an exception. */
  public static final String THROWN = "__farkas_observe_message(__farkas_observers::see_message);";

  private static final String FUNCTION = "__attribute__((nodebug)) static ";
  private static final int MOST_GETTERS = 96;

  private final RefusedObservers refused;
  private final Map<String, String> objects = new LinkedHashMap<>();

  public ObserverText(RefusedObservers refused) {
    this.refused = refused;
  }

  /** What precedes all hooks. */
  public String templates() {
    return "# 1 \"" + TEMPLATES + "\"\n" + Resources.text(ObserverText.class, "observers.cpp");
  }

  /** The hook for an object that has been built. */
  public String object(String type, String id, String address) {
    return objects.computeIfAbsent(type, _ -> SYMBOL + "_" + nameOf(type))
        + "("
        + id
        + ", "
        + address
        + ");";
  }

  /**
   * The hook for the variable with the unit's result. It changes the line marker.
   *
   * @param receiver the class of the method's object; or {@code void}
   */
  public String result(String type, String receiver, String variable) {
    return part(
        "result " + type, "__farkas_observers::see_result<" + receiver + ">(" + variable + ");");
  }

  /** The declarations for {@link #call} in the body of a stub. They change the line marker. */
  public String arguments(CppStub stub) {
    List<String> names = parameters(stub);
    String looks =
        stub.recorded().stream()
            .map(each -> "__farkas_observers::see_argument(" + each.expression() + ");")
            .collect(Collectors.joining(" "));
    return names.stream()
            .map("typedef decltype((%1$s)) __farkas_%1$s; "::formatted)
            .collect(Collectors.joining())
        + "struct __farkas_observed { "
        + FUNCTION
        + "void call("
        + names.stream().map("__farkas_%1$s %1$s"::formatted).collect(Collectors.joining(", "))
        + ") noexcept { if (__farkas_observe_call(\""
        + stub.symbol()
        + "\")) {\n"
        + part(stub.symbol(), looks)
        + "} } };\n";
  }

  /** The hook for the call of a stub. */
  public static String call(CppStub stub) {
    return "__farkas_observed::call(" + String.join(", ", parameters(stub)) + ")";
  }

  private static List<String> parameters(CppStub stub) {
    return stub.recorded().stream().map(each -> "a" + each.position()).distinct().toList();
  }

  /** The definitions that precede the entries, once those are written. */
  public String definitions(
      CppEntry.Observers all, List<FunctionInfo> functions, List<VariableInfo> variables) {
    StringBuilder out = new StringBuilder();
    all.state().values().stream()
        .flatMap(List::stream)
        .filter(DataMember::hidden)
        .distinct()
        .forEach(each -> out.append(accessor(each)));
    all.members()
        .forEach(
            (name, getters) -> {
              List<DataMember> state = all.state().getOrDefault(name, List.of());
              List<Observer> constant = getters.stream().filter(Observer::constant).toList();
              out.append(members("const ::", name, constant, state));
              out.append(
                  constant.size() < getters.size() ? members("::", name, getters, state) : "");
            });
    objects.forEach(
        (type, name) ->
            out.append(
                    FUNCTION + "void " + name + "(int __farkas_id, void *__farkas_it) noexcept {\n")
                .append(
                    part(
                        name,
                        root("object", "__farkas_id", "(__typeof__(" + type + ") *)__farkas_it")))
                .append("}\n"));
    out.append("extern \"C\" void __farkas_observe_variables() {\n");
    for (int i = 0; i < all.variables().size(); i++) {
      String name = all.variables().get(i);
      out.append(
          part(name, root("variable", Integer.toString(i), "__builtin_addressof(" + name + ")")));
    }
    out.append("}\nextern \"C\" void __farkas_observe_outputs() {\n");
    for (String type : OutputPointers.in(functions, variables)) {
      out.append(
          part(
              type,
              "__farkas_observe_output(\"%1$s\", __farkas_observers::see_at<%1$s>);"
                  .formatted(type)));
    }
    return out.append("}\n").toString();
  }

  private static String root(String kind, String number, String address) {
    return "__farkas_observers::see_root(\"" + kind + "\", " + number + ", " + address + ");";
  }

  /** An explicit instantiation may name a private member. */
  private String accessor(DataMember member) {
    return part(
        accessorName(member),
        """
        void %1$s(const ::%2$s &);
        template <class __farkas_type, __farkas_type __farkas_member> struct %1$s_access {
          friend void %1$s(const ::%2$s &__farkas_it) {
            FARKAS_PART(".%5$s%3$s", static_cast<__farkas_observers::Private<%4$s>::type>(__farkas_it.*__farkas_member));
          }
        };
        template struct %1$s_access<decltype(&::%2$s::%3$s), &::%2$s::%3$s>;\
        """
            .formatted(
                accessorName(member),
                member.owner(),
                member.name(),
                member.type(),
                DataMember.HIDDEN));
  }

  private static String accessorName(DataMember member) {
    return SYMBOL + "_" + nameOf(member.owner() + "::" + member.name());
  }

  /** It is a template, so that only the classes which tests can meet are compiled. */
  private String members(
      String qualifier, String name, List<Observer> getters, List<DataMember> state) {
    List<String> looks =
        Stream.concat(
                getters.stream()
                    .limit(MOST_GETTERS)
                    .map(
                        each ->
                            part(
                                name + "." + each.text(),
                                "FARKAS_PART(\".%1$s\", __farkas_it->%1$s);"
                                    .formatted(each.text()))),
                state.stream()
                    .filter(DataMember::hidden)
                    .map(ObserverText::accessorName)
                    .map(each -> part(each, each + "(*__farkas_it);")))
            .toList();
    String cases =
        IntStream.range(0, looks.size())
            .mapToObj(i -> "case " + i + ":\n" + looks.get(i) + "break;\n")
            .collect(Collectors.joining());
    return part(
        name,
        """
        template <class __farkas_type = %1$s> %2$sint __farkas_observe_member(%1$s *__farkas_given, int __farkas_index, __farkas_global) {
        __farkas_type *__farkas_it = __farkas_given;
        switch (__farkas_index) {
        %3$sdefault: return 0; }
        return 1; }\
        """
            .formatted(qualifier + name, FUNCTION, cases));
  }

  /** Lines under a marker of their own; none if the compiler has refused any with this key. */
  private String part(String key, String lines) {
    String name = nameOf(key);
    return refused.has(name) ? "" : "# 1 \"" + MARKER + name + "\"\n" + lines + "\n";
  }

  private static String nameOf(String key) {
    return new ContentHash().add(key).toString().substring(0, 12);
  }
}
