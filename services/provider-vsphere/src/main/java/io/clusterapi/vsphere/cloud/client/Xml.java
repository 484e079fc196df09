package io.clusterapi.vsphere.cloud.client;

import java.util.Optional;
import java.util.regex.Pattern;

/** Writes the arguments of a call, in the order of the schema. */
public final class Xml {
  private static final Pattern CALL =
      Pattern.compile(
          "(?:<operationID>([\\w-]+)</operationID></soapenv:Header>)?<soapenv:Body><(\\w+)");

  private final StringBuilder out = new StringBuilder();
  private ApiVersion version = ApiVersion.OLDEST;

  /** Notes that the arguments need at least this API version. */
  public Xml since(ApiVersion first) {
    version = first.compareTo(version) > 0 ? first : version;
    return this;
  }

  /** The oldest API version that supports all arguments. */
  public ApiVersion version() {
    return version;
  }

  public Xml text(String name, Object value) {
    if (value != null) {
      out.append('<').append(name).append('>');
      escape(String.valueOf(value));
      out.append("</").append(name).append('>');
    }
    return this;
  }

  /** A string in a place where the schema allows any type. */
  public Xml string(String name, String value) {
    out.append('<').append(name).append(" xsi:type=\"xsd:string\">");
    escape(value);
    out.append("</").append(name).append('>');
    return this;
  }

  public Xml reference(String name, ManagedObject object) {
    if (object != null) {
      out.append('<').append(name).append(" type=\"").append(object.type()).append("\">");
      escape(object.id());
      out.append("</").append(name).append('>');
    }
    return this;
  }

  /** Copies an element of an answer under another name. */
  public Xml copy(String name, XmlNode read) {
    out.append('<').append(name);
    if (!read.type().isEmpty()) {
      out.append(read.isReference() ? " type=\"" : " xsi:type=\"").append(read.type()).append('"');
    }
    out.append('>');
    escape(read.text());
    read.children().forEach(child -> copy(child.name(), child));
    return close(name);
  }

  public Xml open(String name) {
    out.append('<').append(name).append('>');
    return this;
  }

  public Xml open(String name, String type) {
    out.append('<').append(name).append(" xsi:type=\"").append(type).append("\">");
    return this;
  }

  public Xml close(String name) {
    out.append("</").append(name).append('>');
    return this;
  }

  private void escape(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '<' -> out.append("&lt;");
        case '>' -> out.append("&gt;");
        case '&' -> out.append("&amp;");
        case '\r' -> out.append("&#13;");
        default -> out.append(c);
      }
    }
  }

  /** The envelope of a call with these arguments. */
  public String envelope(String method, ManagedObject self) {
    return envelope("urn:vim25", "", method, self);
  }

  /** vCenter names no call itself. It logs the ID that the client sends, as {@code opID}. */
  String envelope(String method, ManagedObject self, String operationId) {
    String header = new Xml().text("operationID", operationId).out.toString();
    return envelope("urn:vim25", "<soapenv:Header>" + header + "</soapenv:Header>", method, self);
  }

  /**
   * Like {@link #envelope}, for the storage policy service, which takes the session from a header.
   */
  String policyEnvelope(String method, ManagedObject self, String session) {
    String header = new Xml().text("vcSessionCookie", session).out.toString();
    return envelope("urn:pbm", "<soapenv:Header>" + header + "</soapenv:Header>", method, self);
  }

  private String envelope(String namespace, String header, String method, ManagedObject self) {
    String prefix =
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>"
            + "<soapenv:Envelope xmlns:soapenv=\"http://schemas.xmlsoap.org/soap/envelope/\""
            + " xmlns:xsd=\"http://www.w3.org/2001/XMLSchema\""
            + " xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\">"
            + header
            + "<soapenv:Body>";
    String start = "<" + method + " xmlns=\"" + namespace + "\">";
    String object = new Xml().reference("_this", self).out.toString();
    return prefix + start + object + out + "</" + method + "></soapenv:Body></soapenv:Envelope>";
  }

  /** The method and the operation ID of an envelope, without its arguments. */
  static Optional<String> describe(String envelope) {
    return CALL.matcher(envelope)
        .results()
        .findFirst()
        .map(call -> call.group(2) + (call.group(1) == null ? "" : " opID=" + call.group(1)));
  }

  /** Shows none of the contents, which may include a password or user data. */
  @Override
  public String toString() {
    return "Xml";
  }
}
