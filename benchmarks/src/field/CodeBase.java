package field;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * An entry of the manifest. Paths are relative to the working copy.
 *
 * @param repository {@code owner/name}, which is also the working copy's path in the field folder
 * @param embedded whether {@code --board} measures it
 * @param sources the folders and files that hold the main sources; {@code files} come from them
 * @param files the source files that are measured
 */
@NullMarked
public record CodeBase(
    String repository,
    String commit,
    String language,
    String set,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean embedded,
    List<String> sources,
    List<String> files) {

  CodeBase withFiles(List<String> chosen) {
    return new CodeBase(repository, commit, language, set, embedded, sources, chosen);
  }
}
