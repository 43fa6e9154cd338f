package org.farkas.exec.library;

import java.lang.foreign.Linker;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Reachable;
import org.farkas.base.Resources;

/**
 * The models of C library functions: freestanding C11 in resources beside this class.
 *
 * <p>A model shows undefined behaviour that is the caller's fault by calling {@code
 * __farkas_undefined(message)}; an access outside an object needs no such call, for memory finds
 * it. The header declares every model at the beginning of a line, and everything else that it
 * declares starts with {@code extern} or {@code typedef}; a comment before each group names the
 * file that defines it.
 */
public final class LibraryModels {
  private static final String HEADER = "library.h";

  /** Included once for each floating type. */
  private static final String TEMPLATE = "floating.h";

  /** Those that call {@code __farkas_presume}. */
  private static final Set<String> PRESUMING =
      Set.of("input.c", "scanning.c", "numerals.c", "decimals.c");

  private static final List<String> FILES =
      List.of(
          HEADER,
          TEMPLATE,
          "extended.h",
          "errno.c",
          "allocation.c",
          "memory.c",
          "copies.c",
          "bounded.c",
          "comparisons.c",
          "searches.c",
          "fortified.c",
          "ctype.c",
          "integers.c",
          "numerals.c",
          "decimals.c",
          "input.c",
          "scanning.c",
          "formatting.c",
          "sorting.c",
          "jumps.c",
          "once.c",
          "doubles.c",
          "singles.c",
          "long_doubles.c",
          "extended.c",
          "verifier.c");

  /**
   * The comment that names the file of the models declared after it; or a model's declaration: a
   * type at the line's start, a name, a parenthesis.
   */
  private static final Pattern DECLARATION =
      Pattern.compile(
          "^/\\* (?<file>\\w+\\.c) \\*/$|^(?!extern |typedef )[a-z][\\w *]*?\\b(?<name>\\w+)\\(",
          Pattern.MULTILINE);

  private static final Pattern WORD = Pattern.compile("\\w+");

  private LibraryModels() {}

  /** What happens at a call of a declared function that the program does not define. */
  public enum Treatment {
    /** Its model is called. */
    MODELLED,
    /** Its model is called if it is to read standard input, else it is a stub. */
    MODELLED_FOR_INPUT,
    /** The machine does by itself what the function does. */
    BUILT_IN,
    /** It only writes to the outside: nothing happens, and the result is approximate. */
    OUTPUT_IGNORED,
    /** Its result and what its pointer arguments point to are inputs. */
    STUB
  }

  /**
   * One resource.
   *
   * @param name its file name; the models include the headers among them by this name
   */
  public record ModelFile(String name, String text) {
    /** Whether it is to be compiled, rather than included. */
    public boolean compiled() {
      return name.endsWith(".c");
    }
  }

  /** All models' files, headers first, in a fixed order. */
  public static List<ModelFile> files() {
    return Texts.FILES;
  }

  /** The functions that the models define with external linkage, in the header's order. */
  public static SequencedSet<String> names() {
    return Collections.unmodifiableSequencedSet(Content.FILE_OF.sequencedKeySet());
  }

  /** Whether a function or variable of a program may be one of the models', or of their own. */
  public static boolean owns(String irName) {
    return irName.matches("model\\d*\\..*|__farkas.*") || Content.FILE_OF.containsKey(irName);
  }

  /**
   * The files to be compiled for some functions and for what their models call in turn, in the
   * order of {@link #files()}. Names without a model are passed over.
   */
  public static List<ModelFile> filesFor(Collection<String> functions) {
    Set<String> needed =
        Reachable.fromAll(filesOf(functions).toList(), file -> filesOf(Content.mentionedIn(file)));
    return needed.isEmpty()
        ? List.of()
        : files().stream().filter(file -> needed.contains(file.name())).toList();
  }

  /** The resource that defines a function's model. */
  static Optional<String> fileOf(String functionName) {
    return Optional.ofNullable(Content.FILE_OF.get(functionName));
  }

  /** Whether a function's model may take for granted what the environment does. */
  public static boolean presumes(String functionName) {
    return functionName.startsWith("__farkas_presuming_")
        || fileOf(functionName).filter(PRESUMING::contains).isPresent();
  }

  /** What happens at a call of a function that the program declares but does not define. */
  public static Treatment treatment(String functionName) {
    if (StreamFunctions.contains(functionName)) {
      return Treatment.MODELLED_FOR_INPUT;
    }
    if (Content.FILE_OF.containsKey(functionName) && isInLibrary(functionName)) {
      return Treatment.MODELLED;
    }
    if (BuiltInFunctions.contains(functionName)) {
      return Treatment.BUILT_IN;
    }
    return OutputFunctions.contains(functionName) ? Treatment.OUTPUT_IGNORED : Treatment.STUB;
  }

  /** Models that leave {@code errno} alone where the C library's functions may set it. */
  private static final Set<String> NOT_ABOUT_ERRNO =
      Set.of("input.c", "scanning.c", "formatting.c", "doubles.c", "singles.c", "long_doubles.c");

  /** What a model calls where the C library's function may set {@code errno}, or not. */
  private static final String MAY_CHANGE_ERRNO = "__errno_may_change";

  /**
   * Whether the C library's function may set {@code errno} where neither its model nor the machine
   * does (C11 7.5p3). Stubs are not meant: all that they may do is unknown anyway.
   */
  public static boolean mayChangeErrno(String functionName) {
    return BuiltInFunctions.mayChangeErrno(functionName)
        || OutputFunctions.contains(functionName)
        || functionName.equals(MAY_CHANGE_ERRNO)
        || NOT_ABOUT_ERRNO.contains(Content.FILE_OF.getOrDefault(functionName, ""));
  }

  /** Read only for a program that needs a model. */
  private static final class Texts {
    static final List<ModelFile> FILES =
        LibraryModels.FILES.stream()
            .map(name -> new ModelFile(name, Resources.text(LibraryModels.class, name)))
            .toList();
  }

  /** Read on first use. */
  private static final class Content {

    /** The file that defines a function. */
    static final SequencedMap<String, String> FILE_OF = definitions();

    private static final Map<String, Set<String>> MENTIONED = new ConcurrentHashMap<>();

    private static SequencedMap<String, String> definitions() {
      SequencedMap<String, String> result = new LinkedHashMap<>();
      String file = "";
      Matcher matcher = DECLARATION.matcher(Resources.text(LibraryModels.class, HEADER));
      while (matcher.find()) {
        if (matcher.group("file") != null) {
          file = matcher.group("file");
        } else {
          result.put(matcher.group("name"), file);
        }
      }
      return result;
    }

    /** The functions that a file's text names, some of which it may not call. */
    static Set<String> mentionedIn(String file) {
      return MENTIONED.computeIfAbsent(
          file, _ -> mentioned(Resources.text(LibraryModels.class, file)));
    }

    private static Set<String> mentioned(String text) {
      String withIncluded =
          text.contains(TEMPLATE) ? text + Resources.text(LibraryModels.class, TEMPLATE) : text;
      return WORD.matcher(withIncluded)
          .results()
          .map(MatchResult::group)
          .filter(FILE_OF::containsKey)
          .collect(Collectors.toSet());
    }
  }

  private static Stream<String> filesOf(Collection<String> functions) {
    return functions.stream().map(Content.FILE_OF::get).filter(Objects::nonNull);
  }

  /**
   * Where the C library lacks a function, it is the project's own, and no model may stand for it.
   */
  public static boolean isInLibrary(String name) {
    return !"bounded.c".equals(Content.FILE_OF.get(name))
        || Linker.nativeLinker().defaultLookup().find(name).isPresent();
  }
}
