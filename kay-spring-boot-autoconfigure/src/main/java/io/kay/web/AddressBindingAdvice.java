package io.kay.web;

import org.springframework.validation.DataBinder.NameResolver;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.InitBinder;

import io.kay.Id;
import io.kay.InvalidIdException;
import io.kay.KeyAddress;
import io.kay.api.Internal;

/**
 * Keeps Spring from constructing an {@link Id} or a {@link KeyAddress} for a model attribute, in MVC and WebFlux. Both are
 * records, so parameters such as {@code car.bits} or {@code cart.type} would make one that no converter has checked.
 */
@ControllerAdvice
@Internal
public final class AddressBindingAdvice {

    /** Creates an advice. */
    public AddressBindingAdvice() {}

    /** A binder asks for the name of each parameter of each constructor that it is about to call. */
    @InitBinder
    void refuseComponents(WebDataBinder binder) {
        NameResolver names = binder.getNameResolver();
        binder.setNameResolver(parameter -> {
            Class<?> constructed = parameter.getDeclaringClass();
            if (constructed == Id.class || constructed == KeyAddress.class) {
                throw new InvalidIdException("An id or a key must be given as one text, not by its components");
            }
            return names == null ? null : names.resolveName(parameter);
        });
    }
}
