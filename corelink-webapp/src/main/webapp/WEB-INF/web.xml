<?xml version="1.0" encoding="UTF-8"?>
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/web-app_6_1.xsd"
         version="6.1" metadata-complete="true">
  <display-name>CoreLink</display-name>
  <!-- Browsers send forms in the encoding of the page without a charset. -->
  <request-character-encoding>UTF-8</request-character-encoding>

  <!-- Faces -->
  <context-param>
    <param-name>jakarta.faces.PROJECT_STAGE</param-name>
    <param-value>Production</param-value>
  </context-param>
  <context-param>
    <param-name>jakarta.faces.STATE_SAVING_METHOD</param-name>
    <param-value>server</param-value>
  </context-param>
  <context-param>
    <param-name>com.sun.faces.numberOfViewsInSession</param-name>
    <param-value>8</param-value>
  </context-param>
  <context-param>
    <param-name>com.sun.faces.numberOfLogicalViews</param-name>
    <param-value>8</param-value>
  </context-param>
  <context-param>
    <param-name>jakarta.faces.FACELETS_SKIP_COMMENTS</param-name>
    <param-value>true</param-value>
  </context-param>
  <context-param>
    <param-name>jakarta.faces.FACELETS_LIBRARIES</param-name>
    <param-value>/WEB-INF/corelink.taglib.xml;/WEB-INF/primefaces.taglib.xml</param-value>
  </context-param>
  <context-param>
    <param-name>jakarta.faces.INTERPRET_EMPTY_STRING_SUBMITTED_VALUES_AS_NULL</param-name>
    <param-value>true</param-value>
  </context-param>

  <context-param>
    <!-- Forms post to servlets, not to Faces, so Faces never restores state that a client sent. -->
    <param-name>com.sun.faces.allowedHttpMethods</param-name>
    <param-value>GET HEAD</param-value>
  </context-param>

  <!-- PrimeFaces appends a nonce for its scripts to the last directive. It has no theme: console.css styles everything. -->
  <context-param>
    <param-name>primefaces.CSP</param-name>
    <param-value>true</param-value>
  </context-param>
  <context-param>
    <param-name>primefaces.CSP_POLICY</param-name>
    <param-value>default-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'; object-src 'none'; style-src 'self'; script-src 'self'</param-value>
  </context-param>
  <context-param>
    <param-name>primefaces.THEME</param-name>
    <param-value>none</param-value>
  </context-param>
  <context-param>
    <param-name>primefaces.PRIME_ICONS</param-name>
    <param-value>false</param-value>
  </context-param>
  <context-param>
    <!-- No texts for its scripts, which pages do not load (PrimeFacesWithoutScripts). -->
    <param-name>primefaces.CLIENT_SIDE_LOCALISATION</param-name>
    <param-value>false</param-value>
  </context-param>

  <filter>
    <filter-name>existing-pages</filter-name>
    <filter-class>org.corelink.server.tomcat.ExistingPagesFilter</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>existing-pages</filter-name>
    <servlet-name>faces</servlet-name>
  </filter-mapping>
  <filter>
    <filter-name>page-csp</filter-name>
    <filter-class>org.corelink.server.tomcat.PageCspFilter</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>page-csp</filter-name>
    <servlet-name>faces</servlet-name>
    <dispatcher>REQUEST</dispatcher>
    <dispatcher>FORWARD</dispatcher>
    <dispatcher>ERROR</dispatcher>
  </filter-mapping>

  <listener>
    <listener-class>org.corelink.server.Wiring</listener-class>
  </listener>

  <servlet>
    <servlet-name>faces</servlet-name>
    <servlet-class>jakarta.faces.webapp.FacesServlet</servlet-class>
    <load-on-startup>1</load-on-startup>
  </servlet>
  <servlet>
    <servlet-name>sign-out</servlet-name>
    <servlet-class>org.corelink.auth.SignOutServlet</servlet-class>
  </servlet>
  <servlet-mapping>
    <servlet-name>faces</servlet-name>
    <url-pattern>*.xhtml</url-pattern>
    <url-pattern>/usage</url-pattern>
    <url-pattern>/jobs</url-pattern>
    <url-pattern>/run</url-pattern>
    <url-pattern>/alerts</url-pattern>
    <url-pattern>/notifications</url-pattern>
    <url-pattern>/incidents</url-pattern>
    <url-pattern>/models</url-pattern>
    <url-pattern>/manager/nodes</url-pattern>
    <url-pattern>/manager/people</url-pattern>
    <url-pattern>/manager/tokens</url-pattern>
    <url-pattern>/manager/displays</url-pattern>
    <url-pattern>/manager/certificate</url-pattern>
  </servlet-mapping>
  <servlet-mapping>
    <servlet-name>sign-out</servlet-name>
    <url-pattern>/sign-out</url-pattern>
  </servlet-mapping>

  <!-- SessionGuard ends sessions, on monotonic time. The container would by the wall clock, so it never does. -->
  <session-config>
    <session-timeout>0</session-timeout>
    <cookie-config>
      <http-only>true</http-only>
      <secure>true</secure>
    </cookie-config>
    <tracking-mode>COOKIE</tracking-mode>
  </session-config>

  <welcome-file-list>
    <welcome-file>cluster.xhtml</welcome-file>
  </welcome-file-list>

  <error-page>
    <error-code>400</error-code>
    <location>/error.xhtml</location>
  </error-page>
  <error-page>
    <error-code>403</error-code>
    <location>/error.xhtml</location>
  </error-page>
  <error-page>
    <error-code>404</error-code>
    <location>/error.xhtml</location>
  </error-page>
  <error-page>
    <error-code>405</error-code>
    <location>/error.xhtml</location>
  </error-page>
  <error-page>
    <error-code>429</error-code>
    <location>/error.xhtml</location>
  </error-page>
  <error-page>
    <error-code>500</error-code>
    <location>/error.xhtml</location>
  </error-page>
  <error-page>
    <error-code>503</error-code>
    <location>/error.xhtml</location>
  </error-page>

  <!-- Everything requires a sign-in, except the sign-in page and its files. -->
  <security-constraint>
    <web-resource-collection>
      <web-resource-name>console</web-resource-name>
      <url-pattern>/*</url-pattern>
    </web-resource-collection>
    <auth-constraint>
      <role-name>viewer</role-name>
    </auth-constraint>
    <user-data-constraint>
      <transport-guarantee>CONFIDENTIAL</transport-guarantee>
    </user-data-constraint>
  </security-constraint>
  <security-constraint>
    <web-resource-collection>
      <web-resource-name>sign-in</web-resource-name>
      <!-- No page loads files of Faces. So nobody has to sign in to learn that there are none. -->
      <url-pattern>/jakarta.faces.resource/*</url-pattern>
      <url-pattern>/assets/*</url-pattern>
      <url-pattern>/ca.pem</url-pattern>
    </web-resource-collection>
    <user-data-constraint>
      <transport-guarantee>CONFIDENTIAL</transport-guarantee>
    </user-data-constraint>
  </security-constraint>

  <!-- The manager; who may is asked again where it happens. The text commands are for scripts. -->
  <security-constraint>
    <web-resource-collection>
      <web-resource-name>manager</web-resource-name>
      <url-pattern>/manager/*</url-pattern>
    </web-resource-collection>
    <auth-constraint>
      <role-name>manager-gui</role-name>
    </auth-constraint>
    <user-data-constraint>
      <transport-guarantee>CONFIDENTIAL</transport-guarantee>
    </user-data-constraint>
  </security-constraint>
  <security-constraint>
    <web-resource-collection>
      <web-resource-name>manager for scripts</web-resource-name>
      <url-pattern>/manager/text/*</url-pattern>
    </web-resource-collection>
    <auth-constraint>
      <role-name>manager-script</role-name>
    </auth-constraint>
    <user-data-constraint>
      <transport-guarantee>CONFIDENTIAL</transport-guarantee>
    </user-data-constraint>
  </security-constraint>
  <security-constraint>
    <web-resource-collection>
      <web-resource-name>commands that refresh</web-resource-name>
      <url-pattern>/manager/text/resample</url-pattern>
      <url-pattern>/resample</url-pattern>
      <url-pattern>/manager/text/wake</url-pattern>
      <url-pattern>/wake</url-pattern>
    </web-resource-collection>
    <auth-constraint>
      <role-name>operator</role-name>
    </auth-constraint>
    <user-data-constraint>
      <transport-guarantee>CONFIDENTIAL</transport-guarantee>
    </user-data-constraint>
  </security-constraint>
  <security-constraint>
    <web-resource-collection>
      <web-resource-name>settings of the cluster</web-resource-name>
      <url-pattern>/alert</url-pattern>
      <url-pattern>/difference</url-pattern>
      <url-pattern>/report</url-pattern>
      <url-pattern>/price</url-pattern>
    </web-resource-collection>
    <auth-constraint>
      <role-name>admin</role-name>
    </auth-constraint>
    <user-data-constraint>
      <transport-guarantee>CONFIDENTIAL</transport-guarantee>
    </user-data-constraint>
  </security-constraint>
  <security-constraint>
    <web-resource-collection>
      <web-resource-name>manager's status</web-resource-name>
      <url-pattern>/manager/status</url-pattern>
    </web-resource-collection>
    <auth-constraint>
      <role-name>manager-status</role-name>
    </auth-constraint>
    <user-data-constraint>
      <transport-guarantee>CONFIDENTIAL</transport-guarantee>
    </user-data-constraint>
  </security-constraint>
  <!-- Servlets forward to them. They have no addresses of their own. -->
  <security-constraint>
    <web-resource-collection>
      <web-resource-name>views of servlets</web-resource-name>
      <url-pattern>/manual.xhtml</url-pattern>
      <url-pattern>/manager/page.xhtml</url-pattern>
      <url-pattern>/manager/status.xhtml</url-pattern>
    </web-resource-collection>
    <auth-constraint/>
  </security-constraint>

  <!-- Programs: AccessFilter asks for a session, a password or a token. -->
  <security-constraint>
    <web-resource-collection>
      <web-resource-name>programs</web-resource-name>
      <url-pattern>/api/*</url-pattern>
      <url-pattern>/metrics</url-pattern>
    </web-resource-collection>
    <user-data-constraint>
      <transport-guarantee>CONFIDENTIAL</transport-guarantee>
    </user-data-constraint>
  </security-constraint>
  <!-- Tells nothing but whether it works. -->
  <security-constraint>
    <web-resource-collection>
      <web-resource-name>health</web-resource-name>
      <url-pattern>/healthz</url-pattern>
      <url-pattern>/readyz</url-pattern>
    </web-resource-collection>
    <user-data-constraint>
      <transport-guarantee>CONFIDENTIAL</transport-guarantee>
    </user-data-constraint>
  </security-constraint>

  <login-config>
    <auth-method>FORM</auth-method>
    <realm-name>CoreLink</realm-name>
    <form-login-config>
      <form-login-page>/sign-in.xhtml</form-login-page>
      <form-error-page>/sign-in.xhtml</form-error-page>
    </form-login-config>
  </login-config>

  <security-role>
    <role-name>viewer</role-name>
  </security-role>
  <security-role>
    <role-name>operator</role-name>
  </security-role>
  <security-role>
    <role-name>admin</role-name>
  </security-role>
  <security-role>
    <role-name>manager-gui</role-name>
  </security-role>
  <security-role>
    <role-name>manager-script</role-name>
  </security-role>
  <security-role>
    <role-name>manager-status</role-name>
  </security-role>
</web-app>
