package io.holdfast.server.settings;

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
      throw UsageException.unusable(source, shown, "malformed XML at line " + e.getLineNumber() + " (" + e.getMessage()
          + "); give a Hazelcast configuration such as cluster.xml");
    } catch (IOException e) {
      throw UsageException.unusable(source, shown, AuthKey.reason(e)
          + "; give a Hazelcast configuration such as cluster.xml");
    } catch (SAXException | ParserConfigurationException e) {
      throw new IllegalStateException("this Java has no XML parser", e);
    }
  }
}
