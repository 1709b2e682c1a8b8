package org.corelink.node.gpu;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The programs whose name says what they are. Names are in lower case. */
public final class KnownPrograms {
    private static final Set<String> SERVICES = words("""
        nvidia-cuda-mps-server nvidia-cuda-mps-control nvidia-persistenced nvidia-powerd nvidia-gridd nvidia-vgpud nvidia-vgpu-mgr
        nvidia-imex nvidia-topologyd nv-hostengine nv-fabricmanager dcgm-exporter
        """);

    /** They keep GPUs open to read their metrics. The driver doesn't list them. */
    private static final Set<String> MONITORS = words("""
        nvidia-smi nvtop nvitop gpustat btop glances dcgmi nvidia_gpu_exporter nvidia-device-plugin gpu-feature-discovery netdata telegraf
        beszel-agent slurmd amd-smi rocm-smi amdgpu_top
        """);

    /** They encode video, so the driver can list them as compute processes. */
    private static final Set<String> REMOTE_DESKTOPS = words("""
        gnome-remote-desktop-daemon krdpserver krfb xrdp xvnc xtigervnc x11vnc x0vncserver wayvnc vncagent nxnode.bin nxagent nxcodec.bin
        nxplayer.bin nxclient.bin nxrunner.bin sunshine rustdesk anydesk teamviewer teamviewer_desktop parsecd dcvagent xdcv pcoip-server
        chrome-remote-desktop-host xpra
        """);

    private static final Set<String> DESKTOP = words("""
        x xorg xorg.bin xwayland mutter kwin marco muffin compiz picom compton xfwm4 xfdesktop gala wingpanel sway hyprland niri weston
        labwc wayfire waybar sddm-greeter sddm-greeter-qt6 slick-greeter lightdm-gtk-greeter kscreenlocker_greet ksmserver kded5 kded6
        krunner kaccess kactivitymanagerd kglobalaccel5 kwalletd5 kwalletd6 kdeconnectd xembedsniproxy org_kde_powerdevil
        discovernotifier xwaylandvideobridge systemsettings gjs gjs-console snap-store snapd-desktop-integration nvidia-settings missioncenter
        firefox firefox-bin firefox-esr librewolf thunderbird thunderbird-bin chrome chromium chromium-browser brave msedge opera
        vivaldi-bin epiphany webkitwebprocess qtwebengineprocess slack discord zoom telegram telegram-desktop spotify steam steamwebhelper
        nautilus dolphin nemo thunar caja ptyxis kgx konsole yakuake kitty alacritty ghostty wezterm-gui warp
        code codium cursor zed zed-editor sublime_text kate kwrite gedit evince papers okular loupe eog gwenview soffice.bin vlc mpv totem
        """);

    /** Only for installed programs: a user's {@code plasma-sim} is something else. */
    private static final Pattern DESKTOP_FAMILY = Pattern.compile(
            "(?:gnome|gsd|mutter|xdg-desktop-portal|xfce4|mate|cinnamon|csd|budgie|lxqt|deepin|dde|polkit|cosmic|plasma)(?:-[a-z0-9-]++)?|plasmashell|kwin_[a-z0-9_]++");

    /** Renderers, simulators, and interpreters that can run anything. They are work even if they were started from a menu. */
    private static final Pattern WORK = Pattern.compile(
            "(?:python|pypy|blender|godot|houdini|maya|paraview|pvserver|unreal|ue4|gazebo|gzserver|gzclient|isaac|wine|carla).*|.*\\.(?:py|ipynb|exe|x86_64)"
                + "|julia|java|matlab|ruby|node|dotnet|mono|unity|kit|resolve|obs|ffmpeg|colmap|meshroom|vmd|chimerax");

    private KnownPrograms() {}

    private static Set<String> words(String text) {
        return Set.of(text.strip().split("\\s++", -1));
    }

    public static boolean isService(String name) {
        return SERVICES.contains(name);
    }

    public static boolean isMonitor(String name) {
        return MONITORS.contains(name);
    }

    public static boolean isRemoteDesktop(String name) {
        return REMOTE_DESKTOPS.contains(name);
    }

    public static boolean isDesktop(String name) {
        return DESKTOP.contains(name);
    }

    public static boolean isOfDesktopFamily(String name) {
        return DESKTOP_FAMILY.matcher(name).matches();
    }

    public static boolean isWork(String name) {
        return WORK.matcher(name).matches();
    }

    /** The kind of a process whose node reports none, as those of earlier releases don't. They take a graphics process for a desktop. */
    static ProcessKind assume(GpuProcess.Type type, @Nullable String program) {
        String name = program == null ? "" : program.toLowerCase(Locale.ROOT);
        if (isService(name)) {
            return ProcessKind.SERVICE;
        }
        boolean isDesktop = switch (type) {
            case GRAPHICS -> !isWork(name);
            case COMPUTE_AND_GRAPHICS -> isRemoteDesktop(name) || isDesktop(name) || isOfDesktopFamily(name);
            case COMPUTE, MPS -> isRemoteDesktop(name);
        };
        return isDesktop ? ProcessKind.DESKTOP : ProcessKind.JOB;
    }
}
