package org.farkas.certificate.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.farkas.base.ContentHash;

/**
 * A checksum of all that a certificate says, whatever its layout. It shows edits, also of parts
 * that the checker has no use for. It is no signature: against a forger, who can compute it too,
 * stands that every claim is proved again.
 */
public final class CertificateDigest {
  private static final String MEMBER = "digest";

  private CertificateDigest() {}

  /** The text of a JSON object that has no digest, with one as its last member. */
  public static String sealed(String text) {
    String members = text.substring(0, text.lastIndexOf('}')).stripTrailing();
    return "%s,\n  \"%s\" : \"%s\"\n}\n".formatted(members, MEMBER, read(text).computed());
  }

  /** Whether the text of a JSON object holds the digest of its other members. */
  public static boolean intact(String text) {
    Digests digests = read(text);
    return digests.computed().equals(digests.said());
  }

  private record Digests(String computed, String said) {}

  private static Digests read(String text) {
    ContentHash hash = new ContentHash();
    String said = "";
    try (JsonParser json = new JsonFactory().createParser(text)) {
      for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
        if (token == JsonToken.FIELD_NAME
            && json.getText().equals(MEMBER)
            && json.getParsingContext().getParent().inRoot()) {
          said = json.nextTextValue();
        } else {
          hash.add(token.name()).add(json.getText());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new Digests(hash.toString(), said);
  }
}
