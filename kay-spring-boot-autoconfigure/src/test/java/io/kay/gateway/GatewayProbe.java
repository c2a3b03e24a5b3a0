package io.kay.gateway;

import io.kay.Id;

/** What tests with a real server need to see of its gateway. */
public record GatewayProbe(Gateway gateway) {

    public byte[] hello() {
        return gateway.hello();
    }

    public int idTypes() {
        return gateway.types().idTypes().size();
    }

    public int typeNumber(Class<?> type) {
        return Id.type(gateway.host().registry().all(type).bits());
    }
}
