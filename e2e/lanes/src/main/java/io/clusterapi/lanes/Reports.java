package io.clusterapi.lanes;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Surefire's reports of one part.
 *
 * @param seconds the duration of each class, including its setup
 */
record Reports(List<TestResult> tests, Map<String, Double> seconds) {
  static Reports read(Path directory) throws IOException {
    List<TestResult> tests = new ArrayList<>();
    Map<String, Double> seconds = new HashMap<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.xml")) {
      for (Path file : files) {
        Element suite = parse(file);
        String name = suite.getAttribute("name");
        NodeList cases = suite.getElementsByTagName("testcase");
        for (int i = 0; i < cases.getLength(); i++) {
          tests.add(TestResult.of((Element) cases.item(i), name));
        }
        if (suite.hasAttribute("time")) {
          double time = Double.parseDouble(suite.getAttribute("time").replace(",", ""));
          seconds.merge(TestResult.outermost(name), time, Double::sum);
        }
      }
    }
    return new Reports(tests, seconds);
  }

  private static Element parse(Path file) throws IOException {
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      return factory.newDocumentBuilder().parse(file.toFile()).getDocumentElement();
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException("Cannot read " + file + ": " + e.getMessage(), e);
    }
  }
}
