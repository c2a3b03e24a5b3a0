<?xml version="1.0" encoding="UTF-8"?>
<!-- The beans of Spring Boot's JPA starter. On the class path, that would configure the applications of other tests too. -->
<beans xmlns="http://www.springframework.org/schema/beans" xmlns:p="http://www.springframework.org/schema/p"
       xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
       xsi:schemaLocation="http://www.springframework.org/schema/beans https://www.springframework.org/schema/beans/spring-beans.xsd">
    <bean id="entityManagerFactory" class="org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean"
          p:dataSource-ref="dataSource" p:packagesToScan="org.example.teller">
        <property name="jpaVendorAdapter">
            <bean class="org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter" p:generateDdl="true"/>
        </property>
    </bean>
    <bean id="transactionManager" class="org.springframework.orm.jpa.JpaTransactionManager"/>
    <bean id="entityManager" class="org.springframework.orm.jpa.support.SharedEntityManagerBean"/>
    <bean id="openInView" class="org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor"/>
</beans>
