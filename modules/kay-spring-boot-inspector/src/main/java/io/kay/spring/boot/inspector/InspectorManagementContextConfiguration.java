package io.kay.spring.boot.inspector;

import java.io.IOException;

import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.reactive.DispatcherHandler;
import org.springframework.web.servlet.DispatcherServlet;

/** Serves the page's files where actuator is served. An endpoint's operation cannot, as it sets no headers. */
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnBean(KayInspectorEndpoint.class)
class InspectorManagementContextConfiguration {

    /** Actuator's own mapping has -100. */
    private static final int BEFORE_ACTUATOR = -101;
    private static final String RUNS_CONFIGURATION = "io.kay.runs.actuate.KayRunsEndpointAutoConfiguration";

    @Bean
    PageFiles kayInspectorFiles(KayInspectorEndpoint endpoint, KayInspectorProperties properties, BeanFactory beans)
            throws IOException {
        LoggerFactory.getLogger(KayInspectorEndpoint.class).info("The inspector is at {}", endpoint.path());
        return new PageFiles(endpoint.path(), properties.frameAncestors(),
                endpoint.address(KayInspectorEndpoint.EVENTS, beans.containsBean("kayEventsOverview")),
                endpoint.address(KayInspectorEndpoint.RUNS, beans.containsBean(RUNS_CONFIGURATION)));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(DispatcherServlet.class)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class WebMvc {

        @Bean
        WebMvcPageMapping kayInspectorMapping(PageFiles files, KayInspectorEndpoint endpoint) {
            return new WebMvcPageMapping(files, endpoint.isWritable(), BEFORE_ACTUATOR);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(DispatcherHandler.class)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    static class WebFlux {

        @Bean
        WebFluxPageMapping kayInspectorMapping(PageFiles files, KayInspectorEndpoint endpoint) {
            return new WebFluxPageMapping(files, endpoint.isWritable(), BEFORE_ACTUATOR);
        }
    }
}
