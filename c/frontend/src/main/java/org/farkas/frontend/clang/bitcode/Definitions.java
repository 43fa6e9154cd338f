package org.farkas.frontend.clang.bitcode;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bytedeco.javacpp.BytePointer;
import org.bytedeco.javacpp.IntPointer;
import org.bytedeco.javacpp.PointerScope;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.farkas.base.ContentHash;
import org.farkas.base.SourceSpan;
import org.farkas.ir.Definition;
import org.farkas.ir.Definition.Trait;
import org.jspecify.annotations.NullMarked;

/**
 * Hashes the definitions of a bitcode file by LLVM's text, which has even what Farkas cannot read.
 */
@NullMarked
public final class Definitions {
  private static final String NAME = "(?:\"[^\"]*+\"|[-\\w$.]++)";
  private static final Pattern ENTITY =
      Pattern.compile(
          "(?md)^(?:attributes )?([@%#]"
              + NAME
              + ") = (.*+)|^define ([^@]*+)(@"
              + NAME
              + ")((?s:.*?))\\n}|^module asm .*+");
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?d)(?=[@#%\"!;])(?:@__assert(?:_fail|_func)?\\(.*+|[@#]"
              + NAME
              + "|%(?!\\d)"
              + NAME
              + "|\"[^\"]*+\"|![\\w.]++ !\\d++|;.*+)");
  private static final Pattern LOW_LEVEL =
      Pattern.compile(" (?:atomic|atomicrmw|cmpxchg|fence|asm) ");
  private static final String INITIALISER = "@__cxx_global_var_init";
  private static final String ASSEMBLY = "@llvm.assembly";

  private final String prefix;
  private final Map<String, String> texts = new LinkedHashMap<>();
  private final Map<String, SourceSpan> functions = new HashMap<>();
  private final Map<String, Definition> known = new HashMap<>();

  private Definitions(String prefix) {
    this.prefix = prefix;
  }

  /** By name; those that no other file can name have a prefix. */
  public static Map<String, Definition> of(Path path, String prefix) {
    Definitions all = new Definitions(prefix);
    try (PointerScope _ = new PointerScope();
        BitcodeFile file = BitcodeFile.load(path)) {
      Llvm.functions(file.module()).forEach(all::prepare);
      LLVM.LLVMStripModuleDebugInfo(file.module());
      BytePointer text = LLVM.LLVMPrintModuleToString(file.module());
      ENTITY.matcher(text.getString()).results().forEach(all::add);
      LLVM.LLVMDisposeMessage(text);
    }
    return all.byName();
  }

  private void prepare(LLVMValueRef function) {
    int[] length = new int[1];
    BytePointer file = LLVM.LLVMGetDebugLocFilename(function, new IntPointer(length));
    functions.put(
        Llvm.name(function),
        file == null || file.isNull()
            ? SourceSpan.UNKNOWN
            : new SourceSpan(
                file.getString(StandardCharsets.UTF_8), LLVM.LLVMGetDebugLocLine(function), 0));
    for (int i = 0; i < LLVM.LLVMCountParams(function); i++) {
      LLVM.LLVMSetValueName2(LLVM.LLVMGetParam(function, i), "", 0);
    }
    Llvm.blocks(function)
        .forEach(it -> LLVM.LLVMSetValueName2(LLVM.LLVMBasicBlockAsValue(it), "", 0));
    Llvm.instructions(function).forEach(it -> LLVM.LLVMSetValueName2(it, "", 0));
  }

  private void add(MatchResult entity) {
    if (entity.group(4) != null) {
      texts.put(entity.group(4), entity.group(3) + entity.group(5));
    } else if (entity.group(1) == null) {
      texts.merge(ASSEMBLY, "appending " + entity.group(), String::concat);
    } else if (!entity.group(2).startsWith("extern")) {
      texts.put(entity.group(1), entity.group(2));
    }
  }

  private Map<String, Definition> byName() {
    Map<String, Definition> all = new LinkedHashMap<>();
    texts.keySet().stream()
        .filter(it -> it.startsWith("@"))
        .forEach(it -> all.put(name(it), definition(it)));
    // The code that initialises a variable of C++ counts as a part of it.
    texts.keySet().stream()
        .filter(it -> it.startsWith(INITIALISER))
        .map(this::definition)
        .forEach(
            code ->
                code.uses().stream()
                    .distinct()
                    .forEach(
                        name ->
                            all.computeIfPresent(
                                name,
                                (_, it) ->
                                    it.is(Trait.FUNCTION)
                                        ? it
                                        : new Definition(
                                            it.hash() + code.hash(),
                                            Stream.concat(it.uses().stream(), code.uses().stream())
                                                .toList(),
                                            it.traits(),
                                            it.where()))));
    return all;
  }

  private Set<Trait> linkage(String token) {
    String text = texts.getOrDefault(token, " ");
    return switch (token.startsWith(INITIALISER)
        ? "private"
        : text.substring(0, text.indexOf(' '))) {
      case "private" -> Set.of(Trait.INTERNAL, Trait.UNNAMED);
      case "internal", "appending" -> Set.of(Trait.INTERNAL);
      case "linkonce_odr", "weak_odr", "available_externally" -> Set.of(Trait.INLINE);
      case "weak", "linkonce" -> Set.of(Trait.REPLACEABLE);
      default -> Set.of();
    };
  }

  private String name(String token) {
    return (linkage(token).contains(Trait.INTERNAL) ? prefix : "") + unquoted(token);
  }

  private static String unquoted(String token) {
    return token.charAt(1) != '"'
        ? token.substring(1)
        : URLDecoder.decode(
            token
                .substring(2, token.length() - 1)
                .replace("\\01", "")
                .replace("%", "%25")
                .replace("+", "%2B")
                .replace('\\', '%'),
            StandardCharsets.UTF_8);
  }

  private Definition definition(String token) {
    Definition found = known.get(token);
    if (found == null) {
      String text = texts.getOrDefault(token, "");
      List<String> uses = new ArrayList<>();
      String code =
          TOKEN
              .matcher(text)
              .replaceAll(it -> Matcher.quoteReplacement(resolved(it.group(), token, uses)));
      Set<Trait> traits = new HashSet<>(linkage(token));
      SourceSpan where = functions.get(unquoted(token));
      if (where != null) {
        traits.add(Trait.FUNCTION);
      }
      if (LOW_LEVEL.matcher(text).find()) {
        traits.add(Trait.LOW_LEVEL);
      }
      found =
          new Definition(
              new ContentHash().add(code).toString(),
              uses,
              traits,
              Objects.requireNonNullElse(where, SourceSpan.UNKNOWN));
      known.put(token, found);
    }
    return found;
  }

  private String resolved(String token, String owner, List<String> uses) {
    char kind = token.charAt(0);
    if (kind == '!' || kind == ';') {
      return "";
    }
    if (token.startsWith("@__assert") && token.contains("(")) {
      return "assertion"; // its message has a line number
    }
    if (kind == '@' && (token.equals(owner) || !linkage(token).contains(Trait.UNNAMED))) {
      uses.add(name(token));
      return name(token);
    }
    if (!texts.containsKey(token)) {
      return token;
    }
    uses.addAll(definition(token).uses());
    return definition(token).hash();
  }
}
