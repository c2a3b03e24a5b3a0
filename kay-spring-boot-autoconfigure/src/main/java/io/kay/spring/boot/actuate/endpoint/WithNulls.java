package io.kay.spring.boot.actuate.endpoint;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonInclude;

/** Marks state or a message in an answer. Without it, actuator's mapper leaves out the parts that are absent. */
@Retention(RetentionPolicy.RUNTIME)
@JacksonAnnotationsInside
@JsonInclude(value = JsonInclude.Include.USE_DEFAULTS, content = JsonInclude.Include.ALWAYS)
@interface WithNulls {}
