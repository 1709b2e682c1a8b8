<?xml version="1.0" encoding="UTF-8"?>
<site xmlns="http://maven.apache.org/SITE/2.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
      xsi:schemaLocation="http://maven.apache.org/SITE/2.0.0 https://maven.apache.org/xsd/site-2.0.0.xsd" name="CoreLink">
  <skin>
    <groupId>org.apache.maven.skins</groupId>
    <artifactId>maven-fluido-skin</artifactId>
    <version>2.1.0</version>
  </skin>
  <bannerLeft name="CoreLink ${project.version}" href="index.html">
    <image src="images/icon.svg" alt="" width="32" height="32"/>
  </bannerLeft>
  <!-- All files of the site are in the build, because many nodes have no internet access. -->
  <publishDate position="none"/>
  <version position="none"/>
  <body>
    <head><![CDATA[<script src="js/moved.js"></script>]]></head>
    <menu name="Get started">
      <item name="Overview" href="index.html"/>
      <item name="Set up one workstation" href="quickstart.html"/>
      <item name="Set up a cluster" href="cluster.html"/>
    </menu>
    <menu name="For users">
      <item name="The web UI" href="console.html"/>
      <item name="Find and reserve GPUs" href="gpus.html"/>
      <item name="Run a sweep overnight" href="sweep.html"/>
      <item name="Run jobs" href="jobs.html"/>
      <item name="Recipes for jobs" href="recipes.html"/>
      <item name="Slow and stalled jobs" href="slow.html"/>
      <item name="Models" href="models.html"/>
      <item name="GPU usage and cost" href="usage.html"/>
    </menu>
    <menu name="For admins">
      <item name="Install" href="install.html"/>
      <item name="Containers" href="containers.html"/>
      <item name="Networking" href="network.html"/>
      <item name="Tunnels and public addresses" href="tunnels.html"/>
      <item name="Encryption" href="encryption.html"/>
      <item name="Reverse proxies and certificates" href="proxy.html"/>
      <item name="Access" href="access.html"/>
      <item name="Alerts and notifications" href="alerts.html"/>
      <item name="Maintain nodes" href="maintenance.html"/>
      <item name="Move to Slurm" href="slurm.html"/>
      <item name="Existing Slurm and Kubernetes clusters" href="schedulers.html"/>
      <item name="Upgrades and backups" href="upgrade.html"/>
      <item name="Repair a cluster" href="repair.html"/>
      <item name="Troubleshooting" href="troubleshooting.html"/>
    </menu>
    <menu name="Reference">
      <item name="Commands and settings" href="reference.html"/>
      <item name="Files and URLs" href="files.html"/>
      <item name="Search and columns" href="query.html"/>
      <item name="Queue rules and limits" href="queue.html"/>
      <item name="How jobs are tracked" href="job-tracking.html"/>
      <item name="Platforms" href="platforms.html"/>
      <item name="Alert types" href="problems.html"/>
      <item name="Metrics" href="readings.html"/>
      <item name="HTTP API" href="api.html"/>
      <item name="Prometheus and Grafana" href="prometheus.html"/>
      <item name="Manager API" href="manager.html"/>
      <item name="Security model" href="security.html"/>
      <item name="Changelog" href="changelog.html"/>
    </menu>
    <menu name="Internals">
      <item name="Contributing" href="contributing.html"/>
      <item name="Testing" href="testing.html"/>
      <item name="Architecture" href="architecture.html"/>
      <item name="Protocol" href="protocol.html"/>
      <item name="Benchmarks" href="benchmarks.html"/>
    </menu>
  </body>
  <custom>
    <fluidoSkin>
      <sideBarEnabled>true</sideBarEnabled>
      <sourceLineNumbersEnabled>false</sourceLineNumbersEnabled>
      <skipGenerationDate>true</skipGenerationDate>
    </fluidoSkin>
  </custom>
</site>
