package io.clusterapi.events;

import org.apache.avro.specific.SpecificRecordBase;
import org.apache.avro.util.ClassSecurityValidator;

/**
 * The base class of the generated records. Avro loads only the classes that the JVM trusts, also in
 * builders and copies. The first use of any record therefore adds this package to the trusted
 * classes, so that no program needs a JVM flag.
 */
public abstract class TrustedRecord extends SpecificRecordBase {
  private static final long serialVersionUID = 1L;

  static {
    // By name, since Quarkus may load the records with several class loaders.
    String own = TrustedRecord.class.getPackageName();
    ClassSecurityValidator.setGlobal(
        ClassSecurityValidator.composite(
            ClassSecurityValidator.getGlobal(), type -> type.getPackageName().equals(own)));
  }

  protected TrustedRecord() {}
}
