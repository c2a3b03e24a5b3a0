package io.kay.spring.boot.autoconfigure;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;

/**
 * Lets a web server whose port is taken fail before kay claims the state. Web servers start after kay, so this starts
 * such a server early: it then fails with its own error. If it does not, it is merely early.
 */
final class PortCheck implements SmartLifecycle {

    private static final Log logger = LogFactory.getLog(PortCheck.class);

    private final BeanFactory beans;
    private final Binder properties;
    private volatile boolean running; // written at the start, read by the thread that stops

    PortCheck(BeanFactory beans, Environment environment) {
        this.beans = beans;
        this.properties = Binder.get(environment);
    }

    @Override
    public void start() {
        startIfTaken("webServerStartStop", "server", 8080);
        startIfTaken("childManagementContextInitializer", "management.server", 0);
        running = true;
    }

    /** {@code bean} is the name under which Spring Boot registers what starts that server. */
    private void startIfTaken(String bean, String prefix, int defaultPort) {
        if (beans.containsBean(bean) && beans.getBean(bean) instanceof Lifecycle server && !server.isRunning()) {
            int port = properties.bind(prefix + ".port", Integer.class).orElse(defaultPort);
            InetAddress address = properties.bind(prefix + ".address", InetAddress.class).orElse(null);
            if (port > 0 && isTaken(new InetSocketAddress(address, port))) {
                server.start();
            }
        }
    }

    /** It binds without listening, so no client can connect. */
    private static boolean isTaken(InetSocketAddress address) {
        try (SocketChannel probe = SocketChannel.open()) {
            probe.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address);
            return false;
        } catch (BindException _) {
            return true;
        } catch (IOException e) {
            logger.debug("Whether " + address + " is free is left to the web server", e);
            return false;
        }
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public boolean isPauseable() {
        return false;
    }

    /** Before {@link ClusterLifecycle} and {@link ActorSystemLifecycle}. */
    @Override
    public int getPhase() {
        return ActorSystemLifecycle.PHASE - 2;
    }
}
