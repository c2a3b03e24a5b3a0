package io.kay.spring.boot.caller;

import java.lang.reflect.Array;
import java.lang.reflect.Proxy;

import jakarta.servlet.http.HttpServletRequest;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** The request of a turn. To all code but handlers it is empty, and takes no attributes. Any thread. */
final class NoRequest extends ServletRequestAttributes {

    private static final NoRequest ONLY = new NoRequest();

    private NoRequest() {
        super((HttpServletRequest) Proxy.newProxyInstance(HttpServletRequest.class.getClassLoader(),
                new Class<?>[] {HttpServletRequest.class}, (_, method, _) -> {
                    if (method.getName().equals("toString")) {
                        return "no request";
                    }
                    HandlerReads.refuse("request");
                    Class<?> type = method.getReturnType();
                    if (type == void.class) {
                        throw new IllegalStateException("A handler of kay has no request that could be changed");
                    }
                    return type.isPrimitive() ? Array.get(Array.newInstance(type, 1), 0) : null;
                }));
    }

    /** Returns what restores the holder. */
    static Runnable enter() {
        RequestAttributes before = RequestContextHolder.getRequestAttributes();
        RequestContextHolder.setRequestAttributes(ONLY);
        return () -> RequestContextHolder.setRequestAttributes(before);
    }
}
