package io.holdfast.server.settings;

import io.holdfast.value.SavedText;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/** Checks a cluster configuration first, because Hazelcast reports malformed XML in many lines. */
final class ClusterFile {
  private static final int MOST_BYTES = 1 << 20;

  private ClusterFile() {
  }

  /** @throws UsageException if the file is missing or not well-formed */
  static Path requireXml(Path file, String shown, String source) {
    try (InputStream in = Files.newInputStream(file)) {
      SAXParserFactory parsers = SAXParserFactory.newInstance();
      parsers.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      parsers.newSAXParser().parse(in, new DefaultHandler() {
        @Override
        public void fatalError(SAXParseException problem) throws SAXException {
          throw problem;
        }
      });
      return file;
    } catch (SAXParseException e) {
      if (e.getException() instanceof CharConversionException) {
        throw UsageException.unusable(source, shown, problemOfEncoding(file, e));
      }
      throw UsageException.unusable(source, shown, "malformed XML at line " + e.getLineNumber() + " (" + e.getMessage()
          + "); give a Hazelcast configuration such as cluster.xml");
    } catch (IOException e) {
      throw UsageException.unusable(source, shown, AuthKey.reason(e)
          + "; give a Hazelcast configuration such as cluster.xml");
    } catch (SAXException | ParserConfigurationException e) {
      throw new IllegalStateException("this Java has no XML parser", e);
    }
  }

  /** The parser reads ahead, so it does not know the line. */
  private static String problemOfEncoding(Path file, SAXParseException found) {
    try (InputStream in = Files.newInputStream(file)) {
      SavedText saved = SavedText.of(in.readNBytes(MOST_BYTES));
      return saved.isWhole() ? found.getMessage() + " Declare the encoding that the file has" : saved.problem();
    } catch (IOException e) {
      return AuthKey.reason(e);
    }
  }
}
