package io.clusterapi.gateway.http;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.impl.HttpServerRequestInternal;
import io.vertx.core.http.impl.HttpServerRequestWrapper;
import io.vertx.ext.web.Router;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;

/** Drops the body of each response to HEAD, on all routes. Vert.x 4 does that only for HTTP/1. */
@Singleton
class HeadResponses {
  void mount(@Observes Router router) {
    router
        .route()
        .order(Integer.MIN_VALUE)
        .handler(context -> {
          if (context.request().method().equals(HttpMethod.HEAD)
              && context.request().version() == HttpVersion.HTTP_2
              && !Proxy.isProxyClass(context.response().getClass())) {
            // A routing context cannot change its response, so the request is routed again.
            router.handle(withoutBody(context.request()));
          } else {
            context.next();
          }
        });
  }

  private static HttpServerRequest withoutBody(HttpServerRequest request) {
    HttpServerResponse headersOnly =
        (HttpServerResponse)
            Proxy.newProxyInstance(
                HttpServerResponse.class.getClassLoader(),
                new Class<?>[] {HttpServerResponse.class},
                (proxy, method, arguments) -> {
                  Object result = invoke(request.response(), method, arguments);
                  return result instanceof HttpServerResponse ? proxy : result;
                });
    return new HttpServerRequestWrapper((HttpServerRequestInternal) request) {
      @Override
      public HttpServerResponse response() {
        return headersOnly;
      }
    };
  }

  private static Object invoke(HttpServerResponse response, Method method, Object[] arguments)
      throws Throwable {
    if (arguments != null && List.of("write", "end", "send").contains(method.getName())) {
      if (arguments[0] instanceof String) {
        arguments[0] = "";
      } else if (arguments[0] instanceof Buffer) {
        arguments[0] = Buffer.buffer();
      }
    }
    try {
      return method.invoke(response, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
