<%-- SPDX-License-Identifier: GPL-2.0-or-later
     The application of plays/recipes/tomcat. With ?visit it counts the visits of a session.
--%><%@ page session="false" import="java.nio.file.*" %><%
Path records = Path.of("/srv/tomcat/records");

if (request.getMethod().equals("POST")) {
    Files.write(records, request.getInputStream().readAllBytes(), StandardOpenOption.CREATE,
                StandardOpenOption.APPEND, StandardOpenOption.SYNC);
} else if (request.getParameter("visit") != null) {
    Integer before = (Integer)request.getSession().getAttribute("visits");
    int visits = before == null ? 1 : before + 1;

    request.getSession().setAttribute("visits", visits);
    out.println("visit " + visits);
} else if (Files.exists(records)) {
    out.print(Files.readString(records));
}
%>
