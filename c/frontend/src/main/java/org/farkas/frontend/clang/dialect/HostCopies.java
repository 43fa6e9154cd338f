package org.farkas.frontend.clang.dialect;

import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.text.Include;
import org.jspecify.annotations.NullMarked;

/**
 * The files that a suite compiles in place of the user's, because gcc has no overlay. They mirror
 * the user's folders, and their folders come first in the search for headers. All paths are
 * absolute and normalized, and texts hold one byte per char.
 *
 * @param copies the rewritten files, and those that would find an original next to themselves
 * @param originals all of the user's files that the program reads
 * @param headers the used headers of {@code headerFolder}, by name
 */
@NullMarked
public record HostCopies(
    NavigableMap<Path, String> copies,
    Set<Path> originals,
    NavigableMap<String, String> headers,
    Optional<Path> headerFolder) {
  /** For a program that compiles as it is. */
  public static final HostCopies NONE =
      new HostCopies(new TreeMap<>(), Set.of(), new TreeMap<>(), Optional.empty());

  /** The file with the checksums of the originals, in the folder of the copies. */
  public static final String CHECKSUMS = "originals.sha256";

  private static final String MIRROR = "source";
  private static final Pattern SEARCH_FLAG = Pattern.compile("(-I|-iquote|-isystem)(.*)");

  /** The folder of a suite's copies, next to the suite. */
  public static String folderOf(String unit) {
    return "host_" + unit;
  }

  /**
   * Chooses the copies.
   *
   * @param texts of all files that the program reads, as this machine compiles them
   * @param rewritten those that differ from their originals
   */
  public static HostCopies of(
      Map<Path, String> texts, Set<Path> rewritten, Optional<Path> headerFolder) {
    NavigableMap<Path, String> copies = new TreeMap<>();
    NavigableMap<String, String> headers = new TreeMap<>();
    texts.forEach(
        (file, text) -> {
          if (headerFolder.filter(file::startsWith).isPresent()) {
            String name = headerFolder.get().relativize(file).toString();
            headers.put(name, HostHeaders.delivered(name, text));
          } else if (rewritten.contains(file)) {
            copies.put(file, text);
          }
        });
    for (int before = 0; copies.size() > before; ) {
      before = copies.size();
      texts.forEach(
          (file, text) -> {
            if (quoted(text).stream().anyMatch(i -> copies.containsKey(near(file, i)))) {
              copies.put(file, text);
            }
          });
    }
    return new HostCopies(copies, Set.copyOf(texts.keySet()), headers, headerFolder);
  }

  /** The file that an {@code #include "..."} names, if it lies next to the including file. */
  private static Path near(Path file, Include include) {
    return resolved(file.resolveSibling(""), include.name());
  }

  private static List<Include> quoted(String text) {
    return Include.in(text).stream().filter(Include::isQuoted).toList();
  }

  private static Path resolved(Path folder, String name) {
    try {
      return folder.resolve(name).normalize();
    } catch (InvalidPathException _) {
      return folder;
    }
  }

  /** The name of a file's copy within the folder of all copies, if it has one. */
  public Optional<String> nameOf(Path file) {
    return Optional.of(file).filter(copies::containsKey).map(this::mirrored);
  }

  private String mirrored(Path path) {
    return Path.of(MIRROR).resolve(root().relativize(path)).toString();
  }

  /** The deepest folder that holds all of the user's files, so that any header name resolves. */
  private Path root() {
    Path root = copies.firstKey().resolveSibling("");
    for (Path file : originals) {
      while (!file.startsWith(root) && headerFolder.filter(file::startsWith).isEmpty()) {
        root = Objects.requireNonNull(root.getParent());
      }
    }
    return root;
  }

  /**
   * The texts by their names within a folder.
   *
   * @param compiledFrom the compiler's working folder
   */
  public NavigableMap<String, String> files(Path folder, Path compiledFrom) {
    NavigableMap<String, String> files = new TreeMap<>(headers);
    copies.forEach(
        (file, text) -> {
          Path home = folder.resolve(mirrored(file)).resolveSibling("");
          StringBuilder linked = new StringBuilder(text.replaceFirst("^\u00ef\u00bb\u00bf", ""));
          for (Include include : quoted(linked.toString()).reversed()) {
            Path other = near(file, include);
            if (originals.contains(other) && !copies.containsKey(other)) {
              linked.replace(
                  include.start(),
                  include.start() + include.name().length(),
                  bytes(home.relativize(other)));
            }
          }
          files.put(
              mirrored(file),
              "/* A copy for this machine, written by Farkas. Generate again if the original"
                  + " changes. */\n#line 1 \"%s\"\n%s"
                      .formatted(
                          bytes(compiledFrom.relativize(file)).replaceAll("[\\\\\"]", "\\\\$0"),
                          linked));
        });
    return files;
  }

  private static String bytes(Path path) {
    return new String(
        path.toString().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  /**
   * Flags that make a compiler find the copies.
   *
   * @param flags as they read in {@code compiledFrom}
   * @param folder of the copies, as it reads there
   */
  public List<String> flags(List<String> flags, Path folder, Path compiledFrom) {
    List<String> result = new ArrayList<>();
    for (Iterator<String> rest = flags.iterator(); rest.hasNext(); ) {
      String flag = rest.next();
      Matcher search = SEARCH_FLAG.matcher(flag);
      if (search.matches() && (!search.group(2).isEmpty() || rest.hasNext())) {
        boolean joined = !search.group(2).isEmpty();
        String name = joined ? search.group(2) : rest.next();
        Path searched = resolved(compiledFrom, name);
        if (copies.keySet().stream().anyMatch(file -> file.startsWith(searched))
            && searched.startsWith(root())) {
          result.add(search.group(1) + folder.resolve(mirrored(searched)));
        }
        if (!headerFolder.equals(Optional.of(searched))) {
          result.addAll(joined ? List.of(flag) : List.of(flag, name));
        }
      } else if (flag.matches("-include|-imacros") && rest.hasNext()) {
        String name = rest.next();
        result.add(flag);
        result.add(
            nameOf(resolved(compiledFrom, name))
                .map(copy -> folder.resolve(copy).toString())
                .orElse(name));
      } else {
        result.add(flag);
      }
    }
    if (!copies.isEmpty() || !headers.isEmpty()) {
      result.add("-I" + folder);
    }
    return result;
  }
}
