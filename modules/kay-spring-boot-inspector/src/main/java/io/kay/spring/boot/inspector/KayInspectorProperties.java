package io.kay.spring.boot.inspector;

import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

import io.kay.api.Internal;

/**
 * Settings of the inspector.
 *
 * @param frameAncestors Origins that may embed the inspector in an iframe, such as https://admin.example.com.
 */
@ConfigurationProperties("management.endpoint.kayui")
@Internal
public record KayInspectorProperties(@DefaultValue List<String> frameAncestors) {}
