package shop;

import static org.mockito.Mockito.*;

import io.kay.ActorSystem;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

@SpringBootTest
class WholeTest {

    @Autowired ActorSystem system;
    @MockitoBean Billing.Provider provider;

    @Test
    void anInvoiceIsCharged() {
        system.actors(Invoice.class).create(born -> born.issue(500));

        verify(provider, timeout(60_000)).charge(eq(500L), any());
    }
}
