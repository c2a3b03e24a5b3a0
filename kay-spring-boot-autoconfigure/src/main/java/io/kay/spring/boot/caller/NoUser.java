package io.kay.spring.boot.caller;

import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.security.core.context.SecurityContextImpl;

/** The security context of one turn. To all code but handlers it is an empty one. */
final class NoUser extends SecurityContextImpl {

    private static final long serialVersionUID = 1L;

    private NoUser() {}

    /** Returns what restores the holder. */
    static Runnable enter() {
        SecurityContextHolderStrategy holder = SecurityContextHolder.getContextHolderStrategy();
        if (!holder.getClass().getName().endsWith("ThreadLocalSecurityContextHolderStrategy")) {
            return () -> {}; // any other may have one context for all threads, or tell listeners of each change
        }
        SecurityContext before = holder.getContext();
        Thread worker = Thread.currentThread();
        NoUser context = new NoUser();
        holder.setDeferredContext(() -> {
            if (worker.equals(Thread.currentThread())) {
                return context;
            }
            holder.clearContext(); // a thread that has inherited this gets a context of its own
            return holder.getContext();
        });
        // An empty one is not kept, as the threads that a worker starts would share it.
        return before.getAuthentication() == null ? holder::clearContext : () -> holder.setContext(before);
    }

    @Override
    public @Nullable Authentication getAuthentication() {
        Authentication signedIn = super.getAuthentication();
        if (signedIn == null) {
            HandlerReads.refuse("user");
        }
        return signedIn;
    }
}
