package io.clusterapi.workload.etcd;

import io.clusterapi.certificates.Pem;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/** TLS towards etcd: our certificate, and trust in the cluster's etcd authority alone. */
final class EtcdTls {
  private EtcdTls() {}

  static SslContext context(EtcdIdentity identity) {
    try {
      // Netty reads PKCS #8 only, upstream's keys are PKCS #1 or SEC 1. The JDK's TLS is named
      // because Netty's own choice depends on native libraries that happen to be present.
      return GrpcSslContexts.configure(
              GrpcSslContexts.forClient()
                  .keyManager(
                      Pem.privateKey(identity.key()), Pem.certificates(identity.certificate()))
                  .trustManager(Pem.certificates(identity.authorities())),
              SslProvider.JDK)
          .build();
    } catch (IOException | RuntimeException _) {
      throw new WorkloadException(
          Problem.OTHER,
          "the certificates for etcd are not a valid PEM-encoded RSA or EC key pair");
    }
  }

  /** Sends the server's name in the handshake. The JDK does so only for a name with a dot. */
  static SslContext naming(SslContext context, String serverName) {
    return new DelegatingSslContext(context) {
      @Override
      protected void initEngine(SSLEngine engine) {
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(serverName)));
        engine.setSSLParameters(parameters);
      }
    };
  }
}
