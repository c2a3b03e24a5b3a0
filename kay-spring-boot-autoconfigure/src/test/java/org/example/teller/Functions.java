package org.example.teller;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.UUID;

/** The SQL functions of H2, which calls only public methods. */
public final class Functions {

    private Functions() {}

    public static int raise(Connection connection, UUID invoice) throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement("update Invoice set cents = cents + 1 where id = ?")) {
            update.setObject(1, invoice);
            return update.executeUpdate();
        }
    }
}
